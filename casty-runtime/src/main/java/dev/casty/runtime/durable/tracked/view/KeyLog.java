package dev.casty.runtime.durable.tracked.view;

import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Receives the edits of a whole set or map, also those that are made through a view. */
public interface KeyLog<K> {
    /** Returns the size of the whole collection. */
    int size();

    /**
     * Returns a key as the collection stores it, so it must be called before a removal. A sorted collection finds 1.00
     * under 1.0, but the one on which the edits are replayed may not.
     */
    @Nullable
    K storedKey(@Nullable Object key);

    /** Records that an element was added to a set. */
    void recordAdd(K key);

    /** Records a removal. If the key equals a stored key but is of another class, encoding the edit fails. */
    void recordRemove(@Nullable K key);

    /** Runs an operation that clears the whole collection, and records it. */
    void clearAll(Runnable clearing);

    /** Runs an operation that clears a view with these keys, and records it. */
    default void clearView(Collection<K> keys, Runnable clearing) {
        if (keys.size() == size()) {
            clearAll(clearing);
            return;
        }
        var removed = new ArrayList<>(keys);
        clearing.run();
        removed.forEach(this::recordRemove);
    }
}
