package dev.casty.runtime.durable.tracked;

import java.util.Iterator;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The key set of a tracked map, which records removals. */
final class TrackedKeySet<K> extends AbstractTrackedSet<K> {
    private final TrackedMap<K, ?> map;

    TrackedKeySet(TrackedMap<K, ?> map, Set<K> delegate) {
        super(delegate);
        this.map = map;
    }

    @Override
    public Iterator<K> iterator() {
        return new KeyTrackingIterator<>(
                delegate.iterator(), Function.identity(), Function.identity(), map::recordRemove);
    }

    @Override
    public boolean remove(@Nullable Object o) {
        var storedKey = map.storedKey(o);
        boolean removed = delegate.remove(o);
        if (removed) {
            map.recordRemove(storedKey);
        }
        return removed;
    }

    @Override
    public void clear() {
        map.recordClear(delegate.size(), delegate::clear);
    }
}
