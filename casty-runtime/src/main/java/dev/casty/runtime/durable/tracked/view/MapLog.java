package dev.casty.runtime.durable.tracked.view;

import java.util.AbstractMap;
import java.util.Map;

/** Receives the edits of a whole map, also those that are made through a view. */
public interface MapLog<K, V> extends KeyLog<K> {
    /** Returns the whole plain map. */
    Map<K, V> delegate();

    void recordPut(K key, V value);

    /** Records an entry's new value if the map still has the entry. Avoids {@code get}, which may reorder it. */
    default void recordIfPut(K key, V value) {
        if (delegate().entrySet().contains(new AbstractMap.SimpleImmutableEntry<>(key, value))) {
            recordPut(key, value);
        }
    }

    @Override
    default void recordAdd(K key) {
        throw new UnsupportedOperationException("a key can't be added to a map without a value");
    }
}
