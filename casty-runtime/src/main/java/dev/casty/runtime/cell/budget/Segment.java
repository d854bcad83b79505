package dev.casty.runtime.cell.budget;

import org.jspecify.annotations.Nullable;

/** A queue of residents, linked through their own fields, with their total size. Not thread-safe. */
final class Segment {
    private @Nullable Resident first;
    private @Nullable Resident last;
    private long bytes;
    private int count;

    @Nullable
    Resident first() {
        return first;
    }

    long bytes() {
        return bytes;
    }

    int count() {
        return count;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Moves a resident from any segment to the end of this one. */
    void addLast(Resident resident, long nowNanos) {
        remove(resident);
        resident.sinceNanos = nowNanos;
        link(last, resident, null);
    }

    /** Moves a resident from any segment to the front of this one. It keeps its time of entry. */
    void addFirst(Resident resident) {
        remove(resident);
        link(null, resident, first);
    }

    private void link(@Nullable Resident previous, Resident resident, @Nullable Resident next) {
        connect(previous, resident);
        connect(resident, next);
        resident.segment = this;
        bytes += resident.bytes;
        count++;
    }

    private void connect(@Nullable Resident previous, @Nullable Resident next) {
        if (previous == null) {
            first = next;
        } else {
            previous.next = next;
        }
        if (next == null) {
            last = previous;
        } else {
            next.previous = previous;
        }
    }

    /** Removes a resident from its segment, if it is in one. */
    static void remove(Resident resident) {
        var segment = resident.segment;
        if (segment != null) {
            segment.connect(resident.previous, resident.next);
            segment.bytes -= resident.bytes;
            segment.count--;
            resident.segment = null;
            resident.previous = null;
            resident.next = null;
        }
    }

    static void resize(Resident resident, long bytes) {
        if (resident.segment != null) {
            resident.segment.bytes += bytes - resident.bytes;
        }
        resident.bytes = bytes;
    }
}
