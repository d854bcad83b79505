package dev.casty.runtime.operations;

import dev.casty.inspect.ActorState;
import dev.casty.inspect.StateField;
import dev.casty.inspect.StateHistory;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StoredNames;
import dev.casty.runtime.durable.inspection.FieldPreviews;
import dev.casty.runtime.durable.inspection.StoredParts;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.parts.LoggedEvents;
import dev.casty.spi.ActorType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds an {@link ActorState} from journal entries. */
final class StateReport {
    private static final int MAX_CHANGES = 50;
    private static final int MAX_ITEMS = 100;
    private static final Map<String, String> PART_NAMES = Map.of(
            EntryWriter.REMINDERS, "reminders",
            EntryWriter.OUTBOX, "deliveries",
            EntryWriter.MARKS, "received deliveries",
            EntryWriter.STASH, "stash",
            EntryWriter.REQUESTS, "requests",
            EntryWriter.CALLS, "calls",
            EntryWriter.EVENTS, "events");

    private StateReport() {}

    /** May block while it reads the event log and the table of requests. */
    static ActorState of(String path, Stored stored, ActorAccess actors) {
        var entries = stored.entries();
        var stableName = StoredState.typeOf(entries);
        var cell = actors.cell(path);
        var type = cell != null && cell.actorType().stableName().equals(stableName)
                ? cell.actorType()
                : actors.classes().find(stableName);
        var sensitive = type == null ? null : type.sensitive();
        var state = new StoredState();
        var previews = new FieldPreviews(state);
        var names = new LinkedHashSet<String>();
        var history = new ArrayList<ActorState.Change>();
        for (int index = 0; index < entries.size(); index++) {
            var entry = entries.get(index);
            var written = state.add(entry.payload());
            names.addAll(written.fields());
            int later = entries.size() - 1 - index;
            if (later < MAX_CHANGES) {
                var changed = previews.of(written.fields(), sensitive);
                history.add(describe(stored.sequence() - later, entry, changed, written.parts(), type));
            }
        }
        names.removeIf(each -> !isField(each, state));
        return new ActorState(
                path,
                actors.classes().displayName(stableName),
                actors.node(),
                cell != null,
                state.isTombstone(),
                previews.of(names, sensitive),
                history,
                newest(requestsOf(path, state, actors))
                        .map(each -> describe(each, type))
                        .toList(),
                newest(state.parts()
                                .events(() -> LoggedEvents.sourceOf(
                                        path, actors.environment().storedCopies())))
                        .map(each -> new ActorState.Event(each.id(), each.simpleName()))
                        .toList(),
                type == null
                        ? actors.classes().problem(stableName)
                        : actors.changes().whyStranded(path));
    }

    private static List<StoredParts.Request> requestsOf(String path, StoredState state, ActorAccess actors) {
        var environment = actors.environment();
        var store = environment.requestStore();
        return state
                .parts()
                .requests(() -> store == null ? List.of() : store.sample(environment.storedPath(path)))
                .stream()
                .filter(each -> !each.isSkipped())
                .toList();
    }

    private static boolean isField(String name, StoredState state) {
        return name.equals(StoredState.BEHAVIORS) ? state.hasBehaviors() : !name.equals(EntryWriter.VERSION);
    }

    private static ActorState.Change describe(
            long number, Entry entry, List<StateField> changed, Set<String> parts, @Nullable ActorType<?, ?> type) {
        var stamp = EntryStamp.of(entry.payload());
        return new ActorState.Change(
                new StateHistory.Step(number, entry.kind() == Entry.Kind.SNAPSHOT, entry.payload().length, changed, ""),
                stamp == null ? null : Instant.ofEpochMilli(stamp.millis()),
                stamp == null ? "" : StoredNames.ofStamp(stamp.message(), type),
                parts.stream()
                        .filter(PART_NAMES::containsKey)
                        .map(PART_NAMES::get)
                        .toList());
    }

    private static ActorState.HandledRequest describe(StoredParts.Request request, @Nullable ActorType<?, ?> type) {
        return new ActorState.HandledRequest(
                request.kind(), StoredNames.ofMessage(request.type(), type), request.outcome(), request.expiry());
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
