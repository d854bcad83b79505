package dev.casty.runtime.durable.tracked;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A shallow, ordered copy of a map in an actor's state, taken so that the map can be serialized later. Copying the
 * references takes a third of the time that encoding them would.
 */
final class MapSnapshot<K, V> extends AbstractMap<K, V> {
    private final K[] keys;
    private final V[] values;

    @SuppressWarnings("unchecked") // the arrays never escape
    MapSnapshot(Map<K, V> map) {
        keys = (K[]) new Object[map.size()];
        values = (V[]) new Object[keys.length];
        int i = 0;
        for (var entry : map.entrySet()) {
            keys[i] = entry.getKey();
            values[i] = entry.getValue();
            i++;
        }
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.length;
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return IntStream.range(0, keys.length)
                        .<Entry<K, V>>mapToObj(i -> new SimpleImmutableEntry<>(keys[i], values[i]))
                        .iterator();
            }
        };
    }
}
