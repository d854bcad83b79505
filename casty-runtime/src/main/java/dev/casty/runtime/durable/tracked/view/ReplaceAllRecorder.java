package dev.casty.runtime.durable.tracked.view;

import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the function passed to a tracked map's {@code replaceAll}, and records each replacement. A replacement is
 * recorded only when the map moves on to the next entry, because the map may still reject it.
 */
final class ReplaceAllRecorder<K, V> implements BiFunction<K, V, V> {
    private final MapLog<K, V> log;
    private final BiFunction<? super K, ? super V, ? extends V> function;
    private @Nullable K key;
    private @Nullable V value;
    private boolean isPending;

    ReplaceAllRecorder(MapLog<K, V> log, BiFunction<? super K, ? super V, ? extends V> function) {
        this.log = log;
        this.function = Objects.requireNonNull(function);
    }

    @Override
    @SuppressWarnings("NullAway") // keys and values may be null
    public V apply(K next, V before) {
        if (isPending) {
            log.recordPut(key, value);
            isPending = false;
        }
        V after = function.apply(next, before);
        key = next;
        value = after;
        isPending = after != before;
        return after;
    }

    @SuppressWarnings("NullAway")
    void end() {
        if (isPending) {
            log.recordIfPut(key, value);
        }
    }
}
