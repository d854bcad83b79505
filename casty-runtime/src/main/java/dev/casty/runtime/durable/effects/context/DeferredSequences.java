package dev.casty.runtime.durable.effects.context;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The delivery sequences of a system whose {@link Bookkeeping} may wait for a minute, by id. The sender adds a sequence,
 * and either side can remove it. Thread-safe.
 */
public final class DeferredSequences {
    private final Map<Long, Runnable> closers = new ConcurrentHashMap<>();

    /** {@code closer} makes the sender close the sequence, and is called on any thread. */
    public void add(long sequence, Runnable closer) {
        closers.put(sequence, closer);
    }

    public boolean contains(long sequence) {
        return closers.containsKey(sequence);
    }

    /** Gives a sequence with a recent delivery the short delay. */
    public void remove(long sequence) {
        closers.remove(sequence);
    }

    /** Has a sequence closed at once if it is deferred, because its mark would keep a tombstone. */
    public void closeNow(long sequence) {
        var closer = closers.remove(sequence);
        if (closer != null) {
            closer.run();
        }
    }
}
