package dev.casty.runtime.journal;

import dev.casty.journal.WakeTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of elements ordered by due time. It is a binary heap in two arrays, at about 12 bytes per element,
 * and each element stores its heap index so that it can be rescheduled. Not thread-safe.
 *
 * @param <T> the element type
 */
public final class DueTimes<T extends DueTimes.Timed> {
    private long[] times = {};
    private @Nullable Timed[] all = {};
    private int size;
    /** False during bulk loading, when elements are only appended. Heapifying once at the end takes linear time. */
    private boolean isOrdered;

    /** An element of the heap. */
    public abstract static class Timed {
        /** The heap index, starting at 1; 0 if the element is not scheduled. */
        private int place;
    }

    private DueTimes(boolean isOrdered) {
        this.isOrdered = isOrdered;
    }

    public static <T extends Timed> DueTimes<T> empty() {
        return new DueTimes<>(true);
    }

    /** Creates a heap for bulk loading. Call {@link #order} before asking for the earliest element. */
    static <T extends Timed> DueTimes<T> unordered() {
        return new DueTimes<>(false);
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
        int place = ((Timed) timed).place;
        return place == 0 ? WakeTime.NEVER : times[place];
    }

    private Timed at(int place) {
        var found = all[place];
        if (found == null) {
            throw new AssertionError("no element at index " + place + " of " + size);
        }
        return found;
    }

    /** Schedules or reschedules an element. {@link WakeTime#NEVER} removes it. */
    public void set(T timed, long time) {
        Timed known = timed;
        int place = known.place;
        if (time != WakeTime.NEVER) {
            place = place == 0 ? add() : place;
            put(place, timed, time);
            settle(place);
        } else if (place != 0) {
            remove(place);
            known.place = 0;
        }
    }

    /** Grows the heap by one and returns the new index. */
    private int add() {
        if (++size >= times.length) {
            int more = size + size / 8 + 4;
            times = Arrays.copyOf(times, more);
            all = Arrays.copyOf(all, more);
        }
        return size;
    }

    private void remove(int place) {
        int last = size--;
        var moved = at(last);
        all[last] = null;
        if (place != last) {
            put(place, moved, times[last]);
            settle(place);
        }
    }

    private void put(int place, Timed timed, long time) {
        times[place] = time;
        all[place] = timed;
        timed.place = place;
    }

    /** Restores the heap order at this index. */
    private void settle(int place) {
        if (isOrdered && !rises(place)) {
            sink(place);
        }
    }

    private boolean rises(int from) {
        var timed = at(from);
        long time = times[from];
        int place = from;
        for (; place > 1 && time < times[place / 2]; place /= 2) {
            put(place, at(place / 2), times[place / 2]);
        }
        if (place == from) {
            return false;
        }
        put(place, timed, time);
        return true;
    }

    private void sink(int from) {
        var timed = at(from);
        long time = times[from];
        int place = from;
        while (2 * place <= size) {
            int next = 2 * place;
            next += next < size && times[next + 1] < times[next] ? 1 : 0;
            if (time <= times[next]) {
                break;
            }
            put(place, at(next), times[next]);
            place = next;
        }
        if (place != from) {
            put(place, timed, time);
        }
    }

    /** Ends bulk loading. */
    void order() {
        isOrdered = true;
        for (int place = size / 2; place > 0; place--) {
            sink(place);
        }
    }
}
