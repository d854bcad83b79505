package dev.casty.runtime.durable.tracked;

import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values view of a tracked map. It removes values through the entry set, because edits are recorded by key. */
final class TrackedMapValues<K, V> extends ElementTrackedCollection<V, Collection<V>> {
    private final TrackedMap<K, V> map;

    TrackedMapValues(TrackedMap<K, V> map) {
        super(map.delegate().values());
        this.map = map;
    }

    @Override
    public Iterator<V> iterator() {
        return new KeyTrackingIterator<>(
                map.delegate().entrySet().iterator(), Map.Entry::getKey, Map.Entry::getValue, map::recordRemove);
    }

    @Override
    public boolean remove(@Nullable Object o) {
        return removeNext(iterator(), o) || delegate.remove(o); // an unmodifiable map may throw
    }

    @Override
    public void clear() {
        map.recordClear(delegate.size(), delegate::clear);
    }
}
