package dev.casty.runtime.operations;

import dev.casty.codec.Unpacker;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.StateHistory;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.inspection.StateDisplay;
import dev.casty.runtime.inspection.StoredEvents;
import dev.casty.runtime.inspection.StoredState;
import dev.casty.runtime.repair.ActorClasses;
import io.netty.buffer.Unpooled;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds an {@link ActorState} from journal entries. */
final class StateReport {
    private static final int MAX_CHANGES = 50;
    private static final int MAX_ITEMS = 100;
    private static final Map<String, String> PART_NAMES = Map.of(
            "@reminders", "reminders",
            "@deliveries", "deliveries",
            "@arrivals", "received deliveries",
            "@inbox", "stash",
            "@requests", "requests",
            "@calls", "calls",
            "@events", "events");

    private StateReport() {}

    static ActorState of(String path, Stored stored, ActorAccess actors) {
        var entries = stored.entries();
        var stableName = ActorClasses.storedName(entries);
        var cell = actors.cell(path);
        var type = cell != null && cell.actorType().stableName().equals(stableName)
                ? cell.actorType()
                : actors.classes().find(stableName);
        var sensitive = type == null ? null : type.sensitive();
        var current = StateDisplay.history(joined(stored, entries.size()), any -> sensitive)
                .steps()
                .getFirst();
        var state = new StoredState();
        entries.forEach(each -> state.add(each.payload()));
        var parts = StateParts.read(entries);
        return new ActorState(
                path,
                actors.classes().displayName(stableName),
                actors.node(),
                cell != null,
                parts.isDeleted(),
                current.changed().stream()
                        .filter(each -> isField(each.name(), state))
                        .toList(),
                history(stored, sensitive),
                newest(parts.requests().all()).map(StateReport::describe).toList(),
                newest(StoredEvents.of(state))
                        .map(each -> new ActorState.Event(each.position(), ActorClasses.withoutPackage(each.type())))
                        .toList(),
                type == null
                        ? actors.classes().problem(stableName)
                        : actors.changes().whyStranded(path));
    }

    private static boolean isField(String name, StoredState state) {
        return name.equals(StoredState.BEHAVIORS) ? state.hasBehaviors() : !name.equals(EntryWriter.VERSION);
    }

    /** Merges the first entries into one, so that their values are rendered only once. */
    private static Stored joined(Stored stored, int count) {
        var first = WakeTime.join(
                stored.entries().stream().limit(count).map(Entry::payload).toList());
        return count == 0
                ? stored
                : new Stored(
                        stored.sequence(),
                        Stream.concat(
                                        Stream.of(new Entry(Entry.Kind.SNAPSHOT, first)),
                                        stored.entries().stream().skip(count))
                                .toList());
    }

    private static List<ActorState.Change> history(Stored stored, @Nullable Set<String> sensitive) {
        var entries = stored.entries();
        int count = Math.min(entries.size(), MAX_CHANGES);
        var steps = StateDisplay.history(joined(stored, entries.size() - count), any -> sensitive)
                .steps();
        return IntStream.range(-count, 0)
                .mapToObj(back -> describe(steps.get(steps.size() + back), entries.get(entries.size() + back)))
                .toList();
    }

    private static ActorState.Change describe(StateHistory.Step step, Entry entry) {
        var stamp = EntryStamp.of(entry.payload());
        return new ActorState.Change(
                step,
                stamp == null ? null : Instant.ofEpochMilli(stamp.millis()),
                stamp == null ? "" : stamp.message(),
                changedParts(entry));
    }

    /** Reads only the keys, because a change to a part can't be decoded without the entries before it. */
    private static List<String> changedParts(Entry entry) {
        var names = new LinkedHashSet<String>();
        var in = new Unpacker(Unpooled.wrappedBuffer(entry.payload()));
        while (in.hasRemaining()) {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                var name = PART_NAMES.get(in.unpackString());
                in.skip();
                if (name != null) {
                    names.add(name);
                }
            }
        }
        return List.copyOf(names);
    }

    private static ActorState.HandledRequest describe(RequestTable.Request request) {
        return new ActorState.HandledRequest(
                request.prefix().replace(":", ""),
                ActorClasses.withoutPackage(request.message().type()),
                request.reply().state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                request.expiresMillis() == WakeTime.NEVER ? null : Instant.ofEpochMilli(request.expiresMillis()));
    }

    private static <T> Stream<T> newest(List<T> all) {
        return all.stream().skip(Math.max(0, all.size() - MAX_ITEMS));
    }

    /** Drops the oldest changes until the state fits into a message. */
    static ActorState shrink(ActorState state, int maxBytes) {
        var history = state.history();
        if (history.isEmpty() || AdminWire.encode(out -> ReportCodec.writeState(out, state)).length <= maxBytes) {
            return state;
        }
        return shrink(
                new ActorState(
                        state.path(),
                        state.type(),
                        state.node(),
                        state.inMemory(),
                        state.deleted(),
                        state.fields(),
                        history.subList((history.size() + 1) / 2, history.size()),
                        state.requests(),
                        state.events(),
                        state.note()),
                maxBytes);
    }
}
