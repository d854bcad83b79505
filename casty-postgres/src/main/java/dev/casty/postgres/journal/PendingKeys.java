package dev.casty.postgres.journal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the entries that have no outcome yet, by the hash of their key. Thread-safe. */
final class PendingKeys {
    private static final int BUCKETS = 4096;

    private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);
    private final AtomicLong total = new AtomicLong();
    private final AtomicInteger usedBuckets = new AtomicInteger();

    void add(String key) {
        total.incrementAndGet();
        if (counts.incrementAndGet(bucket(key)) == 1) {
            usedBuckets.incrementAndGet();
        }
    }

    void remove(String key) {
        if (counts.decrementAndGet(bucket(key)) == 0) {
            usedBuckets.decrementAndGet();
        }
        total.decrementAndGet();
    }

    /** Estimates the number of distinct keys. */
    int size() {
        return usedBuckets.get();
    }

    boolean isEmpty() {
        return total.get() == 0;
    }

    /** Returns true if the key has a pending entry, or shares its bucket with a key that has one. */
    boolean mayContain(String key) {
        return counts.get(bucket(key)) > 0;
    }

    private static int bucket(String key) {
        return Math.floorMod(key.hashCode(), BUCKETS);
    }
}
