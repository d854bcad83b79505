package dev.casty.runtime.durable.packed;

import static dev.casty.runtime.durable.packed.RecordIndex.NONE;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The packed values of a {@link PackedMap}, oldest first. Offsets stay valid until {@link #accept}, which is also the time until which a
 * removal can be undone. Not thread-safe.
 */
final class PackedTable {
    /** The measured size of a table's objects, without its arrays. */
    private static final int BASE_BYTES = 400;

    private static final long UNKNOWN = Long.MIN_VALUE;

    final Records records;

    private final RecordIndex index;
    private final ExpiryOrder byExpiry;

    /** The records that were removed since the last {@link #accept}, latest first. */
    private @Nullable Deque<Integer> removed;

    private int usedBytes;
    private long latestExpiry = UNKNOWN;

    // No live record, and none with a payload, precedes these offsets.
    private int first;
    private int firstWithPayload;

    PackedTable() {
        this(new Records(), 0);
    }

    private PackedTable(Records records, int size) {
        this.records = records;
        index = new RecordIndex(records, size);
        byExpiry = new ExpiryOrder(records);
        for (int record = 0; record < records.end(); record = records.next(record)) {
            link(record);
            byExpiry.added(record);
        }
    }

    int size() {
        return index.size();
    }

    long heapBytes() {
        return BASE_BYTES + records.capacity() + index.heapBytes();
    }

    /** Returns the record of a key, or {@link RecordIndex#NONE}. */
    int find(byte[] key) {
        return index.find(key);
    }

    // ---- changes

    /** The table must not have the key. */
    void add(byte[] key, int order, PackedValue value) {
        int record = records.add(key, order, value);
        link(record);
        byExpiry.added(record);
    }

    private void link(int record) {
        index.add(record);
        usedBytes += records.usedSize(record);
        latestExpiry = latestExpiry == UNKNOWN ? UNKNOWN : Math.max(latestExpiry, records.expiry(record));
        first = Math.min(first, record);
        firstWithPayload = Math.min(firstWithPayload, record);
    }

    /** See {@link Records#tryToOverwrite}. */
    boolean tryToOverwrite(int record, byte[] key, PackedValue value) {
        usedBytes -= records.usedSize(record);
        boolean fits = records.tryToOverwrite(record, key, value);
        usedBytes += records.usedSize(record);
        firstWithPayload = value.hasPayload() ? Math.min(firstWithPayload, record) : firstWithPayload;
        return fits;
    }

    void remove(int record) {
        index.remove(record);
        records.setRemoved(record, true);
        usedBytes -= records.usedSize(record);
        latestExpiry = records.expiry(record) == latestExpiry ? UNKNOWN : latestExpiry;
        removed = removed == null ? new ArrayDeque<>(2) : removed;
        removed.push(record);
    }

    /** Undoes the latest removal of a key that the table doesn't have, if there was one since the last {@link #accept}. */
    void restore(byte[] key) {
        if (removed == null) {
            return;
        }
        for (var each = removed.iterator(); each.hasNext(); ) {
            int record = each.next();
            if (records.hasKey(record, key)) {
                each.remove();
                records.setRemoved(record, false);
                link(record);
                byExpiry.restored(record);
                return;
            }
        }
    }

    /**
     * Makes the removals final. Returns this table, or a compacted one if a fifth of the space is unused. That has room for the
     * records that will be added until the next compaction.
     */
    PackedTable accept() {
        removed = null;
        return records.end() - usedBytes > usedBytes / 4
                ? new PackedTable(records.compacted(usedBytes + usedBytes / 3), size())
                : this;
    }

    // ---- order

    /** Returns the first live record at or after an offset, or {@link RecordIndex#NONE}. */
    int liveFrom(int offset) {
        int record = offset;
        while (record < records.end() && records.isRemoved(record)) {
            record = records.next(record);
        }
        return record < records.end() ? record : NONE;
    }

    int first() {
        int record = liveFrom(first);
        first = record == NONE ? records.end() : record;
        return record;
    }

    int firstWithPayload() {
        int record = liveFrom(firstWithPayload);
        while (record != NONE && !records.hasPayload(record)) {
            record = liveFrom(records.next(record));
        }
        firstWithPayload = record == NONE ? records.end() : record;
        return record;
    }

    int firstToExpire() {
        return byExpiry.first();
    }

    /** Returns {@link Long#MIN_VALUE} if the table is empty. */
    long latestExpiry() {
        if (latestExpiry == UNKNOWN) {
            for (int record = first(); record != NONE; record = liveFrom(records.next(record))) {
                latestExpiry = Math.max(latestExpiry, records.expiry(record));
            }
        }
        return latestExpiry;
    }
}
