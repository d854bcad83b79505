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
final class WeakIdRegistry<T> {
    private static final int FIRST_SWEEP = 1024;

    /** Weak like {@link #ids}: a waiting caller holds its ask, and a completed ask must not be retained here. */
    private final Map<Long, WeakReference<T>> byId = new HashMap<>();

    private final Map<T, Long> ids = new WeakHashMap<>();
    private long nextId;
    private int nextSweep = FIRST_SWEEP;

    /** Returns the object's id, assigning one on first use. */
    synchronized long idOf(T object, RandomGenerator random) {
        var known = ids.get(object);
        if (known != null) {
            return known;
        }
        if (byId.isEmpty()) {
            nextId = random.nextLong();
        }
        sweep();
        long id = nextId++;
        ids.put(object, id);
        byId.put(id, new WeakReference<>(object));
        return id;
    }

    /** Removes the ids of collected objects whenever the map has doubled in size. */
    private void sweep() {
        if (byId.size() >= nextSweep) {
            byId.values().removeIf(each -> each.refersTo(null));
            nextSweep = Math.max(FIRST_SWEEP, 2 * byId.size());
        }
    }

    /** Returns the object with this id, or null if the id is from another process or the object was collected. */
    synchronized @Nullable T get(long id) {
        var known = byId.get(id);
        return known == null ? null : known.get();
    }
}
