package dev.casty.runtime.durable.tracked.field;

import dev.casty.codec.Codec;
import dev.casty.spi.Recorder;
import dev.casty.spi.StateType;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads or assigns a collection field, which a {@link StateType} only does through a recorder. */
final class FieldAccess implements Recorder {
    /** Leaves the field as it is. */
    static final FieldAccess READ = new FieldAccess(null);

    private final @Nullable Object replacement;

    private FieldAccess(@Nullable Object replacement) {
        this.replacement = replacement;
    }

    static FieldAccess assigning(@Nullable Object collection) {
        return new FieldAccess(collection);
    }

    @SuppressWarnings("unchecked") // the replacement was taken from the same field
    private <C> @Nullable C resultFor(@Nullable C current) {
        return this == READ ? current : (C) replacement;
    }

    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        return resultFor(map);
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        return resultFor(list);
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        return resultFor(set);
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        return resultFor(deque);
    }

    @Override
    public <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        return resultFor(other);
    }
}
