package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The values view of a tracked map. It removes values through the entry set, because edits are recorded by key. */
class TrackedMapValues<K, V> extends ElementTrackedCollection<V, Collection<V>> {
    private final MapLog<K, V> log;
    private final Map<K, V> map;

    private TrackedMapValues(MapLog<K, V> log, Map<K, V> map) {
        super(map.values());
        this.log = log;
        this.map = map;
    }

    /** Wraps the values of a plain map, or of one of its views. */
    static <K, V> Collection<V> of(MapLog<K, V> log, Map<K, V> map) {
        return map.values() instanceof SequencedCollection
                ? new SequencedValues<>(log, map)
                : new TrackedMapValues<>(log, map);
    }

    @Override
    public Iterator<V> iterator() {
        return new KeyTrackingIterator<>(
                map.entrySet().iterator(), Map.Entry::getKey, Map.Entry::getValue, log::recordRemove);
    }

    @Override
    public boolean remove(@Nullable Object o) {
        return removeNext(iterator(), o) || delegate.remove(o); // an unmodifiable map may throw
    }

    @Override
    public void clear() {
        log.clearView(map.keySet(), delegate::clear);
    }

    private static final class SequencedValues<K, V> extends TrackedMapValues<K, V> implements SequencedCollection<V> {
        SequencedValues(MapLog<K, V> log, Map<K, V> map) {
            super(log, map);
        }

        @Override
        public SequencedCollection<V> reversed() {
            return new SequencedValues<>(super.log, ((SequencedMap<K, V>) super.map).reversed());
        }
    }
}
