package dev.casty.inspect;

import java.util.List;

/**
 * The journal entries that produced a durable actor's current state.
 *
 * @param type the stable name of the actor's class; empty if the journal doesn't record it
 * @param steps the most recent entries, oldest first. Consecutive changes of a busy actor may have been coalesced into
 *     one entry
 * @param omitted the number of older entries that are in the journal but not in {@code steps}
 * @param pending the actor's reminders, deliveries and dead letters after the last entry
 * @since 0.1.0
 */
public record StateHistory(String type, List<Step> steps, long omitted, PendingWork pending) {
    public StateHistory {
        steps = List.copyOf(steps);
    }

    /** Creates the history of an actor with no pending work. */
    public StateHistory(String type, List<Step> steps, long omitted) {
        this(type, steps, omitted, PendingWork.NONE);
    }

    /**
     * One journal entry.
     *
     * @param number the entry's sequence number, which starts at 1 for each actor
     * @param whole whether the entry is a snapshot, which supersedes all earlier entries
     * @param bytes the size of the entry's payload in bytes
     * @param changed the fields that the entry wrote, with their new values
     * @param note why the entry could not be decoded; otherwise empty
     */
    public record Step(long number, boolean whole, int bytes, List<StateField> changed, String note) {
        public Step {
            changed = List.copyOf(changed);
        }
    }
}
