package dev.casty.runtime.storage.file.index;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the recently used keys of the index, kept as objects and evicted with the clock (second-chance) algorithm.
 * Not thread-safe.
 */
final class HotKeys {
    /** The eviction steps per added key: two to evict one key, and more for the keys that can't be packed. */
    private static final int STEPS_PER_KEY = 4;
    /** Removed keys are purged from the queue only when there are more than this. */
    private static final int PURGE_THRESHOLD = 1_000;

    private final int maxSize;
    private final Map<String, IndexedKey> byName = new HashMap<>();
    /** The same keys, in eviction order. */
    private final Deque<IndexedKey> queue = new ArrayDeque<>();
    /** The number of keys added since the last eviction. */
    private int added;
    /** The number of removed keys that are still in the queue. */
    private int removedCount;

    /** Creates a cache that {@link #evict} shrinks to this size. */
    HotKeys(int maxSize) {
        this.maxSize = maxSize;
    }

    @Nullable
    IndexedKey get(String key) {
        return byName.get(key);
    }

    void add(IndexedKey key) {
        byName.put(key.key, key);
        queue.addLast(key);
        added++;
    }

    /** Removes a key. This also purges the queue occasionally, because eviction never runs if the cache isn't full. */
    void remove(IndexedKey key) {
        unlink(key);
        removedCount++;
        if (removedCount > PURGE_THRESHOLD && removedCount > size()) {
            queue.removeIf(each -> each.isRemoved);
            removedCount = 0;
        }
    }

    private void unlink(IndexedKey key) {
        byName.remove(key.key);
        key.isRemoved = true;
    }

    Collection<IndexedKey> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    int size() {
        return byName.size();
    }

    /** Evicts keys if the cache is over its limit, and passes each to the consumer. */
    void evict(Consumer<IndexedKey> evicted) {
        if (size() <= maxSize) {
            return;
        }
        int steps = STEPS_PER_KEY * added + STEPS_PER_KEY;
        added = 0;
        for (; steps > 0 && size() > maxSize; steps--) {
            var first = queue.removeFirst();
            if (first.isRemoved) {
                removedCount--;
                continue;
            }
            if (first.isUsed || !first.canPack()) {
                first.isUsed = false;
                queue.addLast(first);
            } else {
                unlink(first);
                evicted.accept(first);
            }
        }
    }
}
