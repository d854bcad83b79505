package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * The write callback for one journal entry. The journal calls either {@link #safe} or {@link #failed} exactly once, in
 * the order of the appends. The call is made on the journal's own thread, on the appending thread, or on a thread that
 * {@linkplain OpenJournal#help helps} with the write, so it must be fast and must not throw.
 *
 * @since 0.1.0
 */
public interface Receipt {
    /** Called when the entry is durable. All earlier entries that were not rejected are durable too. */
    void safe();

    /**
     * Called if the entry was not written or its outcome is unknown. The change must not be acknowledged to any caller.
     */
    void failed(JournalException cause);

    /**
     * Returns the actor's state after this entry, for journals that
     * {@linkplain OpenJournal#keepsQueryableStates store queryable state}. Such a journal must write it in the same
     * transaction as the entry. Returns null if the actor's class has no {@code @Queryable} state or that state is
     * unchanged. For a {@link Draft}, the value is final only after {@link Draft#finish} has been called.
     */
    default @Nullable QueryableState queryableState() {
        return null;
    }
}
