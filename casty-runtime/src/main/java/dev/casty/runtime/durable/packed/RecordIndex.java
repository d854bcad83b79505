package dev.casty.runtime.durable.packed;

import java.util.concurrent.ThreadLocalRandom;

/** Finds a record by its key. It is a hash table with linear probing, whose slots hold offsets. Not thread-safe. */
final class RecordIndex {
    static final int NONE = -1;

    /** Clients choose the keys, and must not be able to predict collisions. No result depends on the seed. */
    private static final long SEED = ThreadLocalRandom.current().nextLong();

    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final Records records;

    /** Each is an offset plus one, or 0 if it is free. At most three quarters are in use. */
    private int[] slots;

    private int size;

    RecordIndex(Records records, int expectedSize) {
        this.records = records;
        slots = new int[Integer.highestOneBit(Math.max(1, expectedSize + expectedSize / 3)) * 2];
    }

    static int hash(byte[] bytes, int offset, int length) {
        long hash = SEED;
        for (int at = offset; at < offset + length; at++) {
            hash = (hash ^ bytes[at]) * MULTIPLIER;
            hash ^= hash >>> Integer.SIZE;
        }
        return (int) hash;
    }

    int size() {
        return size;
    }

    long heapBytes() {
        return (long) Integer.BYTES * slots.length;
    }

    /** Returns the offset of the record with a key, or {@link #NONE}. */
    int find(byte[] key) {
        int slot = wrap(hash(key, 0, key.length));
        while (slots[slot] != 0 && !records.hasKey(slots[slot] - 1, key)) {
            slot = wrap(slot + 1);
        }
        return slots[slot] - 1;
    }

    /** No other record may have the same key. */
    void add(int record) {
        if (++size > slots.length - Math.max(1, slots.length / 4)) {
            var previous = slots;
            slots = new int[2 * previous.length];
            for (int each : previous) {
                if (each != 0) {
                    insert(each - 1);
                }
            }
        }
        insert(record);
    }

    private void insert(int record) {
        int slot = homeOf(record);
        while (slots[slot] != 0) {
            slot = wrap(slot + 1);
        }
        slots[slot] = record + 1;
    }

    /** Moves later records into the gap, so that no search ends there too early (Knuth, 6.4, algorithm R). */
    void remove(int record) {
        int gap = homeOf(record);
        while (slots[gap] != record + 1) {
            gap = wrap(gap + 1);
        }
        for (int slot = wrap(gap + 1); slots[slot] != 0; slot = wrap(slot + 1)) {
            if (wrap(slot - homeOf(slots[slot] - 1)) >= wrap(slot - gap)) {
                slots[gap] = slots[slot];
                gap = slot;
            }
        }
        slots[gap] = 0;
        size--;
    }

    private int homeOf(int record) {
        return wrap(records.hashOfKey(record));
    }

    private int wrap(int slot) {
        return slot & (slots.length - 1);
    }
}
