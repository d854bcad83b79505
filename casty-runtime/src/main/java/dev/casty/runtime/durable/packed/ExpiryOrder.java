package dev.casty.runtime.durable.packed;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Finds the record that expires next, without an entry for each. Records are usually added in the order of their expiry. A
 * clock correction or a shorter retention breaks that order, and begins a new <i>run</i>. One cursor for each run suffices, as in a
 * merge sort. Not thread-safe.
 */
final class ExpiryOrder {
    private final Records records;

    /** Every live record is reached from one of these offsets through records with ascending expiry times. */
    private final PriorityQueue<Integer> cursors;

    private int last = RecordIndex.NONE;

    ExpiryOrder(Records records) {
        this.records = records;
        cursors = new PriorityQueue<>(
                1, Comparator.comparingLong(records::expiry).thenComparing(Comparator.naturalOrder()));
    }

    /** Notes the record that follows all others. */
    void added(int record) {
        if (last == RecordIndex.NONE || records.isRemoved(last) || records.expiry(last) > records.expiry(record)) {
            cursors.add(record);
        }
        last = record;
    }

    /** Notes a record that is no longer removed, and that the cursors may have passed. */
    void restored(int record) {
        cursors.add(record);
    }

    /** Returns the live record with the earliest expiry time, or {@link RecordIndex#NONE}. */
    int first() {
        while (!cursors.isEmpty() && records.isRemoved(cursors.element())) {
            int removed = cursors.remove();
            int next = records.next(removed);
            boolean hasTwin = !cursors.isEmpty() && cursors.element() == removed;
            if (!hasTwin && next < records.end() && records.expiry(next) >= records.expiry(removed)) {
                cursors.add(next);
            }
        }
        return cursors.isEmpty() ? RecordIndex.NONE : cursors.element();
    }
}
