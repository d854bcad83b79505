package dev.casty.journal;

/**
 * One record of an actor's state in a journal.
 *
 * @param kind whether the entry is a change, a snapshot or a deletion
 * @param payload the entry's contents, which are opaque to the journal apart from an optional {@link WakeTime}. The
 *     array is not copied
 * @since 0.1.0
 */
@SuppressWarnings("ArrayRecordComponent") // an entry owns its payload, which is never compared or copied
public record Entry(Kind kind, byte[] payload) {
    /** The type of a journal entry. */
    public enum Kind {
        /** A delta from the state after the previous entry. */
        CHANGE,
        /** The complete state, which supersedes all earlier entries. */
        SNAPSHOT,
        /** A deletion of the state, which discards all earlier entries. */
        DELETION
    }
}
