package dev.casty.runtime.journal;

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
final class ReadyKeys {
    /** The eviction steps per added key: two to evict one key, and more for the keys that can't be packed. */
    private static final int LOOKS = 4;
    /** Removed keys are purged from the queue only when there are more than this. */
    private static final int FEW_GONE = 1_000;

    private final int most;
    private final Map<String, KnownKey> byName = new HashMap<>();
    /** The same keys, in eviction order. */
    private final Deque<KnownKey> line = new ArrayDeque<>();
    /** The number of keys added since the last eviction. */
    private int added;
    /** The number of removed keys that are still in the queue. */
    private int gone;

    /** Creates a cache that {@link #makeRoom} shrinks to this size. */
    ReadyKeys(int most) {
        this.most = most;
    }

    @Nullable
    KnownKey get(String key) {
        return byName.get(key);
    }

    void add(KnownKey key) {
        byName.put(key.key, key);
        line.addLast(key);
        added++;
    }

    /** Removes a key. This also purges the queue occasionally, because eviction never runs if the cache isn't full. */
    void remove(KnownKey key) {
        dismiss(key);
        gone++;
        if (gone > FEW_GONE && gone > size()) {
            line.removeIf(each -> each.isGone);
            gone = 0;
        }
    }

    private void dismiss(KnownKey key) {
        byName.remove(key.key);
        key.isGone = true;
    }

    Collection<KnownKey> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    int size() {
        return byName.size();
    }

    /** Evicts keys if the cache is over its limit, and passes each to the consumer. */
    void makeRoom(Consumer<KnownKey> removed) {
        if (size() <= most) {
            return;
        }
        int looks = LOOKS * added + LOOKS;
        added = 0;
        for (; looks > 0 && size() > most; looks--) {
            var first = line.removeFirst();
            if (first.isGone) {
                gone--;
                continue;
            }
            if (first.isUsed || !first.mayRest()) {
                first.isUsed = false;
                line.addLast(first);
            } else {
                dismiss(first);
                removed.accept(first);
            }
        }
    }
}
