package dev.casty.runtime.system;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Assigns ids to weakly held objects, so that a durable actor's state can refer to objects that exist only in this
 * process, and still resolve them after the actor restarts. Ids start at a random value, so they resolve to nothing in
 * another process. Thread-safe.
 *
 * @param <T> the type of the objects, such as pending asks
 */
final class WeakNumbers<T> {
    private static final int FIRST_SWEEP = 1024;

    /** Weak like {@link #numbers}: a waiting caller holds its ask, and a completed ask must not be retained here. */
    private final Map<Long, WeakReference<T>> byNumber = new HashMap<>();

    private final Map<T, Long> numbers = new WeakHashMap<>();
    private long nextNumber;
    private int nextSweep = FIRST_SWEEP;

    /** Returns the object's id, assigning one on first use. */
    synchronized long number(T somebody, RandomGenerator random) {
        var known = numbers.get(somebody);
        if (known != null) {
            return known;
        }
        if (byNumber.isEmpty()) {
            nextNumber = random.nextLong();
        }
        sweep();
        long number = nextNumber++;
        numbers.put(somebody, number);
        byNumber.put(number, new WeakReference<>(somebody));
        return number;
    }

    /** Removes the ids of collected objects whenever the map has doubled in size. */
    private void sweep() {
        if (byNumber.size() >= nextSweep) {
            byNumber.values().removeIf(each -> each.refersTo(null));
            nextSweep = Math.max(FIRST_SWEEP, 2 * byNumber.size());
        }
    }

    /** Returns the object with this id, or null if the id is from another process or the object was collected. */
    synchronized @Nullable T get(long number) {
        var known = byNumber.get(number);
        return known == null ? null : known.get();
    }
}
