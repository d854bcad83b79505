package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Leftover;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.RepairRequested;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.tests.guarantees.trace.Observation.Started;
import dev.casty.tests.guarantees.trace.Observation.Subscribed;
import dev.casty.tests.guarantees.trace.Observation.Tombstone;
import java.util.ArrayList;
import java.util.List;

/** Checks when actors start, with which arguments, and what they leave behind (rules 8, 14, 15 and 18). */
final class Lifecycle {
    /** How long a spawn may be on its way through a healthy cluster. */
    private static final long SPAWN_MILLIS = 30_000;

    /** Far more than the marks, request ids and small events of any program take. */
    private static final int BOOKKEEPING_KILOBYTES = 32;

    private final History history;

    private Lifecycle(History history) {
        this.history = history;
    }

    static List<Violation> check(History history) {
        var trace = history.trace();
        var violations = new ArrayList<Violation>();
        if (trace.all(Rewound.class).isEmpty()) {
            history.commits().incarnations().stream()
                    .map(List::getLast)
                    .filter(Attempt::deletes)
                    .forEach(each -> violations.addAll(new Lifecycle(history).checkStaysDeleted(each)));
        }
        history.commits().incarnations().stream()
                .map(List::getFirst)
                .filter(new Lifecycle(history)::isCausedByDeliveryToExisting)
                .forEach(each -> violations.add(Violation.of(Kind.RECEIVER_CREATED, "%s began an incarnation", each)));
        trace.all(Snapshot.class).stream()
                .filter(each -> !each.currentArguments())
                .forEach(each -> violations.add(Violation.of(Kind.OLD_ARGUMENTS_WIN, "%s", each)));
        for (var leftover : trace.all(Leftover.class)) {
            boolean wasUsed =
                    history.effects().stream().anyMatch(each -> each.handler().equals(leftover.actor()));
            var kind = wasUsed ? Kind.RECORD_REMAINS : Kind.READ_LEAVES_RECORD;
            violations.add(Violation.of(kind, "the journal still has a record of %s", leftover.actor()));
        }
        trace.all(Tombstone.class).stream()
                .filter(new Lifecycle(history)::isTooLarge)
                .forEach(each -> violations.add(Violation.of(Kind.LARGE_VALUE_REMAINS, "%s", each)));
        return violations;
    }

    /** A tombstone keeps the actor's events for its readers. */
    private boolean isTooLarge(Tombstone tombstone) {
        int eventKilobytes = history.effects().stream()
                .filter(each -> each.sender().equals(tombstone.actor())
                        && each.command() instanceof Command.Deliver deliver
                        && deliver.terms() == Command.Terms.EVENT)
                .mapToInt(each -> 1 + Command.kilobytes(each.command().body()))
                .sum();
        return tombstone.bytes() > 1_024 * (BOOKKEEPING_KILOBYTES + eventKilobytes);
    }

    /** The probing gives actors a state without an attempt, and activates them. */
    private boolean isCausedByDeliveryToExisting(Attempt first) {
        if (history.all(Probing.class).stream().anyMatch(each -> each.id() < first.id())) {
            return false;
        }
        if (first.effect() != 0) {
            return history.effect(first.effect()).isForExisting();
        }
        // A start hook has set a reminder, which is in order if anything else may have activated the actor.
        var messages = history.effects().stream()
                .filter(each -> each.id() < first.id() && isFor(each, first.actor()) && !each.isReminder())
                .toList();
        return !messages.isEmpty()
                && messages.stream().allMatch(Effect::isForExisting)
                && history.all(Subscribed.class).stream()
                        .noneMatch(each -> each.actor().equals(first.actor()))
                && history.all(RepairRequested.class).stream()
                        .noneMatch(each -> each.actor().equals(first.actor()));
    }

    private List<Violation> checkStaysDeleted(Attempt deletion) {
        return history.all(Started.class).stream()
                .filter(each -> each.actor().equals(deletion.actor()) && each.id() > deletion.id())
                .limit(1)
                .filter(start -> start.head() == 0 && !wasSpawned(deletion, start) && !hasMessage(deletion, start))
                .map(start -> Violation.of(Kind.DELETED_ACTOR_STARTS, "%s followed %s", start, deletion))
                .toList();
    }

    /** Whether a spawn may have taken effect between the deletion and the start. */
    private boolean wasSpawned(Attempt deletion, Started start) {
        boolean isImmediate = history.trace().program().storage().isOneProcess();
        boolean isHealthy = history.isHealthyUntil(start.id());
        return history.all(Spawned.class).stream()
                .filter(each -> each.actor().equals(start.actor()) && each.id() < start.id())
                .anyMatch(each -> each.id() > deletion.id()
                        || isImmediate && each.at().millis() == start.at().millis()
                        || !isImmediate
                                && (!isHealthy
                                        || each.at().millis() + SPAWN_MILLIS
                                                > start.at().millis()));
    }

    /** Whether a request or a delivery for the actor, or for its child, may have been waiting at the start. */
    private boolean hasMessage(Attempt deletion, Started start) {
        return history.effects().stream()
                .filter(each -> each.isRequest()
                        || each.command() instanceof Command.Tell
                        || each.isDelivery() && !history.commits().isLost(each.origin()))
                .filter(each -> each.id() < start.id() && isFor(each, start.actor()))
                .anyMatch(each -> history.committed(each, Result.HANDLED).stream()
                        .noneMatch(attempt -> attempt.id() <= deletion.id()));
    }

    private static boolean isFor(Effect effect, String actor) {
        return effect.receiver().equals(actor)
                || Program.topLevel(effect.receiver()).equals(actor);
    }
}
