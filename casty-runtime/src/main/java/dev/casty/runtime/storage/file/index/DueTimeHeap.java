package dev.casty.runtime.storage.file.index;

import dev.casty.journal.WakeTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of elements ordered by due time. It is a binary heap in two arrays, at about 12 bytes per element,
 * and each element stores its heap index so that it can be rescheduled. Not thread-safe.
 *
 * @param <T> the element type
 */
public final class DueTimeHeap<T extends DueTimeHeap.Timed> {
    private long[] times = {};
    private @Nullable Timed[] elements = {};
    private int size;
    /** False during bulk loading, when elements are only appended. Heapifying once at the end takes linear time. */
    private boolean isOrdered;

    /** An element of the heap. */
    public abstract static class Timed {
        /** The heap index, starting at 1; 0 if the element is not scheduled. */
        private int index;
    }

    private DueTimeHeap(boolean isOrdered) {
        this.isOrdered = isOrdered;
    }

    public static <T extends Timed> DueTimeHeap<T> empty() {
        return new DueTimeHeap<>(true);
    }

    /** Creates a heap for bulk loading. Call {@link #heapify} before asking for the earliest element. */
    static <T extends Timed> DueTimeHeap<T> forBulkLoad() {
        return new DueTimeHeap<>(false);
    }

    public int size() {
        return size;
    }

    /** Returns the earliest due time, or {@link WakeTime#NEVER} if the heap is empty. */
    public long next() {
        return size == 0 ? WakeTime.NEVER : times[1];
    }

    /** Returns the earliest element. The heap must not be empty. */
    @SuppressWarnings("unchecked") // only instances of T are added
    public T first() {
        return (T) at(1);
    }

    /** Returns an element's due time, or {@link WakeTime#NEVER} if it is not scheduled. */
    long time(T timed) {
        int index = ((Timed) timed).index;
        return index == 0 ? WakeTime.NEVER : times[index];
    }

    private Timed at(int index) {
        var found = elements[index];
        if (found == null) {
            throw new AssertionError("no element at index " + index + " of " + size);
        }
        return found;
    }

    /** Schedules or reschedules an element. {@link WakeTime#NEVER} removes it. */
    public void set(T timed, long time) {
        Timed element = timed;
        int index = element.index;
        if (time != WakeTime.NEVER) {
            index = index == 0 ? add() : index;
            put(index, timed, time);
            reorder(index);
        } else if (index != 0) {
            remove(index);
            element.index = 0;
        }
    }

    /** Grows the heap by one and returns the new index. */
    private int add() {
        if (++size >= times.length) {
            int capacity = size + size / 8 + 4;
            times = Arrays.copyOf(times, capacity);
            elements = Arrays.copyOf(elements, capacity);
        }
        return size;
    }

    private void remove(int index) {
        int last = size--;
        var moved = at(last);
        elements[last] = null;
        if (index != last) {
            put(index, moved, times[last]);
            reorder(index);
        }
    }

    private void put(int index, Timed timed, long time) {
        times[index] = time;
        elements[index] = timed;
        timed.index = index;
    }

    /** Restores the heap order at this index. */
    private void reorder(int index) {
        if (isOrdered && !siftUp(index)) {
            siftDown(index);
        }
    }

    private boolean siftUp(int from) {
        var timed = at(from);
        long time = times[from];
        int index = from;
        for (; index > 1 && time < times[index / 2]; index /= 2) {
            put(index, at(index / 2), times[index / 2]);
        }
        if (index == from) {
            return false;
        }
        put(index, timed, time);
        return true;
    }

    private void siftDown(int from) {
        var timed = at(from);
        long time = times[from];
        int index = from;
        while (2 * index <= size) {
            int next = 2 * index;
            next += next < size && times[next + 1] < times[next] ? 1 : 0;
            if (time <= times[next]) {
                break;
            }
            put(index, at(next), times[next]);
            index = next;
        }
        if (index != from) {
            put(index, timed, time);
        }
    }

    /** Ends bulk loading. */
    void heapify() {
        isOrdered = true;
        for (int index = size / 2; index > 0; index--) {
            siftDown(index);
        }
    }
}
