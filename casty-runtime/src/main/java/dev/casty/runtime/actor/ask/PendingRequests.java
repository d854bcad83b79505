package dev.casty.runtime.actor.ask;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Bounds the memory of the requests that wait for an outcome on their caller's node. An actor's requests may take only as much as
 * is still free, so a hot actor always leaves room for the others. Thread-safe; racing callers may exceed the bound slightly.
 */
public final class PendingRequests {
    /** Actors share this many counters, by the hash of their paths. */
    private static final int STRIPES = 1 << 10;

    private final long maxBytes;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLongArray byActor = new AtomicLongArray(STRIPES);

    public PendingRequests(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reserves memory for a request to these actors, or returns false. */
    public boolean reserve(List<String> paths, int bytes) {
        for (var each : paths) {
            if (byActor.get(stripeOf(each)) >= maxBytes - total.get()) {
                return false;
            }
        }
        add(paths, bytes);
        return true;
    }

    public void release(List<String> paths, int bytes) {
        add(paths, -bytes);
    }

    private void add(List<String> paths, int bytes) {
        total.addAndGet(bytes);
        paths.forEach(each -> byActor.addAndGet(stripeOf(each), bytes));
    }

    private static int stripeOf(String path) {
        return Math.floorMod(path.hashCode(), STRIPES);
    }
}
