package dev.casty.runtime.storage.journal;

import java.util.concurrent.CompletableFuture;

/**
 * The segment files of a running journal as they were between two batches. The journal first pauses, so that several
 * journals can be cut at the same instant, and then keeps these contents readable until the cut is closed. Thread-safe;
 * no method blocks, and the futures complete on any thread.
 */
public interface JournalCut extends AutoCloseable {
    /** A range of consecutive segment numbers, which is empty for a journal that was never written to. */
    record Segments(long first, int count) {}

    /** Completes once the journal has paused. The cut contains every entry that it has acknowledged until then. */
    CompletableFuture<Segments> segments();

    /** Returns whether the journal is paused for this cut, or is about to be. */
    boolean isPausing();

    /** Ends the pause. Returns false if it had already ended, so that the journal may have been written to. */
    boolean resume();

    /** Reads at most {@code maxBytes} of a segment. The result is empty at the end of the segment. */
    CompletableFuture<byte[]> read(long segment, int offset, int maxBytes);

    /** Ends the pause, and lets the journal delete the segments again. Idempotent. */
    @Override
    void close();
}
