package dev.casty.runtime.recording;

import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entry set of a tracked map. It wraps every entry that it exposes, so that {@code setValue} is recorded. */
final class MapEntries<K, V> extends EditedSet<Map.Entry<K, V>> {
    private final RecordedMap<K, V> map;

    MapEntries(RecordedMap<K, V> map, Set<Map.Entry<K, V>> delegate) {
        super(delegate);
        this.map = map;
    }

    private Map.Entry<K, V> recorded(Map.Entry<K, V> entry) {
        return new RecordedEntry<>(map, entry);
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return new KeyedIterator<>(delegate.iterator(), Map.Entry::getKey, this::recorded, map::removed);
    }

    @Override
    public void forEach(Consumer<? super Map.Entry<K, V>> action) {
        delegate.forEach(entry -> action.accept(recorded(entry)));
    }

    @Override
    public Spliterator<Map.Entry<K, V>> spliterator() {
        return new EntrySpliterator<>(delegate.spliterator(), this::recorded);
    }

    @Override
    public Object[] toArray() {
        return recorded(delegate.toArray());
    }

    @Override
    public <T> T[] toArray(T[] a) {
        return recorded(delegate.toArray(a));
    }

    @SuppressWarnings("unchecked") // they are this map's entries, in an array that can hold them
    private <T> T[] recorded(T[] entries) {
        int size = delegate.size();
        for (int i = 0; i < size; i++) {
            entries[i] = (T) recorded((Map.Entry<K, V>) entries[i]);
        }
        return entries;
    }

    @Override
    public boolean remove(@Nullable Object o) {
        var held = o instanceof Map.Entry<?, ?> entry ? map.held(entry.getKey()) : null;
        boolean removed = delegate.remove(o);
        if (removed) {
            map.removed(held);
        }
        return removed;
    }

    @Override
    public void clear() {
        map.clearBy(delegate.size(), delegate::clear);
    }
}
