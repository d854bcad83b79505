package dev.casty.runtime.durable.fields;

import dev.casty.codec.Codec;
import dev.casty.spi.Recorder;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Assigns a collection to the field, which a {@link StateType} only does with the result of a recorder. */
@SuppressWarnings("unchecked") // the collection was taken from the same field
record FieldAssignment(@Nullable Object collection) implements Recorder {
    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        return (Map<K, V>) collection;
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        return (List<E>) collection;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        return (Set<E>) collection;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        return (Deque<E>) collection;
    }

    @Override
    public <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        return (C) collection;
    }
}
