package dev.casty.journal;

/**
 * A coalescing write: a pending change into which later changes of the same key are merged until the journal writes it.
 * The merged changes form one entry with one sequence number, so they are committed or lost together.
 *
 * @since 0.1.0
 */
public interface Draft extends Receipt {
    /**
     * Seals the draft against further changes and returns the entry's payload, which then belongs to the journal. The
     * journal calls this method at most once, just before it writes the entry.
     */
    byte[] finish();

    /** Returns an upper bound on the payload's size in bytes, including any changes that may still be merged. */
    int maxBytes();
}
