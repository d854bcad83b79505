package dev.casty.runtime.durable.tracked.view;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the function passed to a map's {@code compute} or {@code merge} methods, to find out how the call changed the
 * map. It saves the previous value and the map's size, which together with the result reveal the edit.
 */
final class ComputeObserver<A, V, R> implements BiFunction<A, V, R> {
    private final Map<?, ?> map;
    private final BiFunction<? super A, ? super V, ? extends R> function;
    private final boolean valueComesFirst;
    private boolean called;
    private @Nullable Object previousValue;
    private int size;

    private ComputeObserver(
            Map<?, ?> map, BiFunction<? super A, ? super V, ? extends R> function, boolean valueComesFirst) {
        this.map = map;
        this.function = Objects.requireNonNull(function);
        this.valueComesFirst = valueComesFirst;
        this.size = map.size();
    }

    /** Wraps a function whose second argument is the previous value. */
    static <K, V, R> ComputeObserver<K, V, R> ofKeyAndValue(
            Map<?, ?> map, BiFunction<? super K, ? super V, ? extends R> function) {
        return new ComputeObserver<>(map, function, false);
    }

    /** Wraps a function whose first argument is the previous value. */
    static <V, R> ComputeObserver<V, V, R> ofValues(
            Map<?, ?> map, BiFunction<? super V, ? super V, ? extends R> function) {
        return new ComputeObserver<>(map, function, true);
    }

    @Override
    public R apply(A first, V second) {
        R result = function.apply(first, second);
        called = true;
        previousValue = valueComesFirst ? first : second;
        size = map.size();
        return result;
    }

    boolean isCalled() {
        return called;
    }

    /** Whether the key now maps to a different value, given the result of the map's method. */
    boolean hasPut(@Nullable Object result) {
        return result != null && !(called && previousValue == result);
    }

    /** Whether the key was removed. */
    boolean hasRemoved() {
        return map.size() < size;
    }
}
