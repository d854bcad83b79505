package dev.casty.runtime.recording;

import java.util.Iterator;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The key set of a tracked map, which records removals. */
final class MapKeys<K> extends EditedSet<K> {
    private final RecordedMap<K, ?> map;

    MapKeys(RecordedMap<K, ?> map, Set<K> delegate) {
        super(delegate);
        this.map = map;
    }

    @Override
    public Iterator<K> iterator() {
        return new KeyedIterator<>(delegate.iterator(), Function.identity(), Function.identity(), map::removed);
    }

    @Override
    public boolean remove(@Nullable Object o) {
        var held = map.held(o);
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
