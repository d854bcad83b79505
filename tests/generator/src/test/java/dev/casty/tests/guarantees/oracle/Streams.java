package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.EventRead;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Observation.StreamEnded;
import dev.casty.tests.guarantees.trace.Observation.Subscribed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks what the readers of events got. An attempt's ancestors determine all events before its own, so a reader's last
 * event implies everything that it must have read. {@link Commits} checks that those attempts were committed.
 */
final class Streams {
    /** Longer than a reader's request takes to time out and be repeated. */
    private static final long PATIENCE_MILLIS = 120_000;

    private final History history;
    private final Map<Integer, Attempt> attempts = new HashMap<>();

    private record Event(int attempt, int index) {}

    Streams(History history) {
        this.history = history;
        history.all(Attempt.class).forEach(each -> attempts.put(each.id(), each));
    }

    List<Violation> check() {
        var violations = new ArrayList<Violation>();
        var byPosition = new HashMap<String, EventRead>();
        for (var read : history.all(EventRead.class)) {
            var other = byPosition.computeIfAbsent(read.position(), _ -> read);
            if (!eventOf(other).equals(eventOf(read))) {
                violations.add(Violation.of(Kind.POSITION_REUSED, "%s and %s have the same position", other, read));
            }
        }
        for (var reader : history.all(Subscribed.class)) {
            checkOrder(reader).or(() -> checkEnding(reader)).ifPresent(violations::add);
        }
        if (!isPatient()) {
            lagging().forEach(each -> violations.add(Violation.of(Kind.READER_STALLED, "%s lacks events", each)));
        }
        return violations;
    }

    /** Whether a reader still has time to catch up. */
    boolean expectsEvents() {
        return isPatient() && !lagging().isEmpty();
    }

    private boolean isPatient() {
        long end = history.trace().end().millis();
        return history.all(Probing.class).stream()
                .allMatch(each -> end - each.at().millis() < PATIENCE_MILLIS);
    }

    private Optional<Violation> checkOrder(Subscribed reader) {
        var reads = readsOf(reader);
        var expected =
                reads.isEmpty() ? List.<Event>of() : eventsUpTo(reads.getLast().attempt());
        for (int index = 0; index < reads.size(); index++) {
            var read = reads.get(index);
            if (read.number() != index + 1
                    || index >= expected.size()
                    || !expected.get(index).equals(eventOf(read))) {
                return Optional.of(Violation.of(Kind.EVENT_OUT_OF_ORDER, "expected %s, but got %s", expected, reads));
            }
        }
        return Optional.empty();
    }

    private Optional<Violation> checkEnding(Subscribed reader) {
        var read = readsOf(reader).stream().map(Streams::eventOf).toList();
        var deletions = attempts.values().stream()
                .filter(each -> each.actor().equals(reader.actor()) && each.deletes())
                .toList();
        return endingOf(reader)
                .filter(ended -> switch (ended.how()) {
                    case COMPLETED ->
                        deletions.stream()
                                .noneMatch(each -> eventsUpTo(each.id()).equals(read));
                    case INVALID_POSITION ->
                        deletions.isEmpty() && history.all(Rewound.class).isEmpty();
                    case UNAVAILABLE -> false;
                })
                .map(ended -> Violation.of(Kind.STREAM_ENDS_WRONGLY, "%s after %s", ended, read));
    }

    /** Returns the open readers that lack an event of the actor's last state that was emitted before the probing. */
    private List<Subscribed> lagging() {
        int probing =
                history.all(Probing.class).stream().mapToInt(Probing::id).min().orElse(0);
        var heads = new HashMap<String, Integer>();
        history.all(Snapshot.class).forEach(each -> heads.put(each.actor(), each.head()));
        return history.all(Subscribed.class).stream()
                .filter(reader -> endingOf(reader).isEmpty())
                .filter(reader -> !readsOf(reader).stream()
                        .map(Streams::eventOf)
                        .toList()
                        .containsAll(eventsUpTo(heads.getOrDefault(reader.actor(), 0)).stream()
                                .filter(each -> each.attempt() < probing)
                                .toList()))
                .toList();
    }

    /** Returns the events of an attempt and its ancestors, oldest first. */
    private List<Event> eventsUpTo(int tip) {
        var events = new ArrayList<Event>();
        for (var each = attempts.get(tip); each != null; each = attempts.get(each.parent())) {
            int count = each.result() == Result.HANDLED
                    ? (int) each.commands().stream().filter(Streams::emits).count()
                    : 0;
            for (int index = count - 1; index >= 0; index--) {
                events.add(new Event(each.id(), index));
            }
        }
        return events.reversed();
    }

    /** Readers also get the events for followers. */
    private static boolean emits(Command command) {
        return command instanceof Command.Emit
                || command instanceof Command.Deliver deliver && deliver.terms() == Command.Terms.EVENT
                || command instanceof Command.Call call && call.style() == Command.Style.EVENT;
    }

    private List<EventRead> readsOf(Subscribed reader) {
        return history.all(EventRead.class).stream()
                .filter(each -> each.reader() == reader.id())
                .toList();
    }

    private Optional<StreamEnded> endingOf(Subscribed reader) {
        return history.all(StreamEnded.class).stream()
                .filter(each -> each.reader() == reader.id())
                .findFirst();
    }

    private static Event eventOf(EventRead read) {
        return new Event(read.attempt(), read.index());
    }
}
