package dev.casty.runtime.durable.tracked.view;

import dev.casty.runtime.durable.tracked.watched.ForwardingEntry;
import java.util.Iterator;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entry set of a tracked map. It wraps every entry that it exposes, so that {@code setValue} is recorded. */
class TrackedEntrySet<K, V> extends AbstractTrackedSet<Map.Entry<K, V>> {
    private final MapLog<K, V> log;
    private final Map<K, V> map;

    private TrackedEntrySet(MapLog<K, V> log, Map<K, V> map) {
        super(map.entrySet());
        this.log = log;
        this.map = map;
    }

    /** Wraps the entries of a plain map, or of one of its views. */
    static <K, V> Set<Map.Entry<K, V>> of(MapLog<K, V> log, Map<K, V> map) {
        return map.entrySet() instanceof SequencedSet
                ? new SequencedEntrySet<>(log, map)
                : new TrackedEntrySet<>(log, map);
    }

    /** Returns a view of an entry that records {@code setValue} as a put. */
    private Map.Entry<K, V> wrap(Map.Entry<K, V> entry) {
        return new ForwardingEntry<>(entry) {
            @Override
            public V setValue(V value) {
                V before = delegate.setValue(value);
                if (before != value) {
                    log.recordIfPut(getKey(), value);
                }
                return before;
            }
        };
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return new KeyTrackingIterator<>(delegate.iterator(), Map.Entry::getKey, this::wrap, log::recordRemove);
    }

    @Override
    public void forEach(Consumer<? super Map.Entry<K, V>> action) {
        delegate.forEach(entry -> action.accept(wrap(entry)));
    }

    @Override
    public Spliterator<Map.Entry<K, V>> spliterator() {
        return new EntrySpliterator<>(delegate.spliterator(), this::wrap);
    }

    @Override
    public Object[] toArray() {
        return wrap(delegate.toArray());
    }

    @Override
    public <T> T[] toArray(T[] a) {
        return wrap(delegate.toArray(a));
    }

    @SuppressWarnings("unchecked") // they are this map's entries, in an array that can hold them
    private <T> T[] wrap(T[] entries) {
        int size = delegate.size();
        for (int i = 0; i < size; i++) {
            entries[i] = (T) wrap((Map.Entry<K, V>) entries[i]);
        }
        return entries;
    }

    @Override
    public boolean remove(@Nullable Object o) {
        var storedKey = o instanceof Map.Entry<?, ?> entry ? log.storedKey(entry.getKey()) : null;
        boolean removed = delegate.remove(o);
        if (removed) {
            log.recordRemove(storedKey);
        }
        return removed;
    }

    @Override
    public void clear() {
        log.clearView(map.keySet(), delegate::clear);
    }

    private static final class SequencedEntrySet<K, V> extends TrackedEntrySet<K, V>
            implements SequencedSet<Map.Entry<K, V>> {
        SequencedEntrySet(MapLog<K, V> log, Map<K, V> map) {
            super(log, map);
        }

        @Override
        public SequencedSet<Map.Entry<K, V>> reversed() {
            return new SequencedEntrySet<>(super.log, ((SequencedMap<K, V>) super.map).reversed());
        }
    }
}
