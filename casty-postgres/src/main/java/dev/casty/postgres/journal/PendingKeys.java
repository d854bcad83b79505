package dev.casty.postgres.journal;

import dev.casty.postgres.journal.lease.EntryCounts;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the entries that have no outcome yet, by the hash of their key. Thread-safe. */
final class PendingKeys implements EntryCounts {
    private static final int BUCKETS = 4096;

    private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);
    private final AtomicLong submitted = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();
    private final AtomicInteger usedBuckets = new AtomicInteger();

    void add(String key) {
        submitted.incrementAndGet();
        if (counts.incrementAndGet(bucket(key)) == 1) {
            usedBuckets.incrementAndGet();
        }
    }

    void remove(String key) {
        if (counts.decrementAndGet(bucket(key)) == 0) {
            usedBuckets.decrementAndGet();
        }
        completed.incrementAndGet();
    }

    /** Estimates the number of distinct keys. */
    int size() {
        return usedBuckets.get();
    }

    @Override
    public long submitted() {
        return submitted.get();
    }

    @Override
    public long completed() {
        return completed.get();
    }

    /** Returns true if the key has a pending entry, or shares its bucket with a key that has one. */
    boolean mayContain(String key) {
        return counts.get(bucket(key)) > 0;
    }

    private static int bucket(String key) {
        return Math.floorMod(key.hashCode(), BUCKETS);
    }
}
