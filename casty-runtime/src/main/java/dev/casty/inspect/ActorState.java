package dev.casty.inspect;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable actor's stored state. {@code @Sensitive} values are redacted, and so are all values if the program no
 * longer has the actor's class. {@link Operations#effects} lists the actor's deliveries, calls and reminders.
 *
 * @param path the actor's path
 * @param type its class name, such as {@code "Cart"}
 * @param node the node that has read the state, which is its owner if that could be reached
 * @param inMemory whether the actor is in memory on that node
 * @param deleted whether the state was deleted, and only its bookkeeping remains
 * @param fields the current fields, with large values truncated
 * @param history up to 50 journal entries since the latest snapshot, oldest first
 * @param requests the newest 100 {@code once} requests and incoming calls that the actor remembers, oldest first. If it
 *     has more than 1,000 in a table of requests, these are the newest of a sample
 * @param events the newest 100 events that the actor keeps, oldest first
 * @param note why the state is incomplete or the actor can't run; otherwise empty
 * @since 0.1.0
 */
public record ActorState(
        String path,
        String type,
        String node,
        boolean inMemory,
        boolean deleted,
        List<StateField> fields,
        List<Change> history,
        List<HandledRequest> requests,
        List<Event> events,
        String note) {
    public ActorState {
        fields = List.copyOf(fields);
        history = List.copyOf(history);
        requests = List.copyOf(requests);
        events = List.copyOf(events);
    }

    /**
     * One journal entry.
     *
     * @param step the entry's number, size and changed fields
     * @param time when it was written; null if that was not recorded
     * @param message the simple class name of the message that caused it, or of the last one if several changes were
     *     coalesced. It is {@code "(repair)"} for the repair of a passivated actor, and empty for hooks and bookkeeping
     * @param parts what it has changed besides fields, such as {@code "reminders"} or {@code "deliveries"}
     */
    public record Change(StateHistory.Step step, @Nullable Instant time, String message, List<String> parts) {
        public Change {
            parts = List.copyOf(parts);
        }
    }

    /**
     * A request whose reply the actor remembers. Its id and the reply are left out, because they may be secrets.
     *
     * @param kind how a repetition is recognized: by {@code "id"}, by {@code "source"} or as a {@code "call"}
     * @param message the message's class name
     * @param outcome {@code "pending"}, {@code "done"}, {@code "refused"} or {@code "no reply"}
     * @param expires when the request is forgotten; null for never
     */
    public record HandledRequest(
            String kind,
            String message,
            String outcome,
            @Nullable Instant expires) {}

    /**
     * An emitted event, without its contents.
     *
     * @param position its position in the actor's stream
     * @param type its class name
     */
    public record Event(String position, String type) {}
}
