package dev.casty.spi;

import dev.casty.codec.Codec;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the collections in a durable actor's fields so that they track their own edits. A wrapper is a view of the
 * given collection and behaves like it. Each method returns its argument unchanged if that is null or is already
 * tracked.
 *
 * @since 0.1.0
 */
public interface Recorder {
    /** Returns a tracked view of a map. */
    <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value);

    /** Returns a tracked view of a list. */
    <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element);

    /** Returns a tracked view of a set. */
    <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element);

    /** Returns a tracked view of a deque. */
    <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element);

    /** Returns a tracked view of a collection that is declared as none of the other types, such as a {@code Queue}. */
    default <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        return other;
    }
}
