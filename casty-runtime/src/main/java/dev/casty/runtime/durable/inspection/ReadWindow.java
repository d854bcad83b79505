package dev.casty.runtime.durable.inspection;

import dev.casty.journal.Entry;
import java.util.List;

/**
 * Limits the memory of a job that reads many states, by limiting how many it reads at once. A journal doesn't tell the
 * size of a state in advance, so the window starts at one, doubles with each round of reads, and shrinks when it sees
 * a large state. Thread-safe.
 */
public final class ReadWindow {
    private static final long MAX_BYTES = 4 << 20;
    /** A large state affects the window for a few times this many reads. */
    private static final int DECAY = 32;

    private final int maxSize;
    private int grown = 1;
    private long expectedBytes = 1;

    /** {@code maxSize} is all that limits the memory when large states follow a long run of small ones. */
    public ReadWindow(int maxSize) {
        this.maxSize = maxSize;
    }

    /** Returns the number of states that may be read at once. */
    public synchronized int size() {
        return Math.clamp(MAX_BYTES / expectedBytes, 1, grown);
    }

    /** Notes the size of a state that has been read. */
    public void record(List<Entry> state) {
        long bytes = bytesOf(state);
        synchronized (this) {
            expectedBytes = Math.max(bytes, expectedBytes - expectedBytes / DECAY);
            grown = Math.min(grown + 1, maxSize);
        }
    }

    public static long bytesOf(List<Entry> state) {
        return state.stream().mapToLong(each -> each.payload().length).sum();
    }
}
