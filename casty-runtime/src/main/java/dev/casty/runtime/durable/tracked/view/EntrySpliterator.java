package dev.casty.runtime.durable.tracked.view;

import java.util.Comparator;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A spliterator that replaces each element with an equal wrapper, and therefore keeps its delegate's characteristics.
 */
record EntrySpliterator<E>(Spliterator<E> delegate, UnaryOperator<E> wrap) implements Spliterator<E> {
    @Override
    public boolean tryAdvance(Consumer<? super E> action) {
        return delegate.tryAdvance(element -> action.accept(wrap.apply(element)));
    }

    @Override
    public void forEachRemaining(Consumer<? super E> action) {
        delegate.forEachRemaining(element -> action.accept(wrap.apply(element)));
    }

    @Override
    public @Nullable Spliterator<E> trySplit() {
        var split = delegate.trySplit();
        return split == null ? null : new EntrySpliterator<>(split, wrap);
    }

    @Override
    public long estimateSize() {
        return delegate.estimateSize();
    }

    @Override
    public int characteristics() {
        return delegate.characteristics();
    }

    @Override
    public @Nullable Comparator<? super E> getComparator() {
        return delegate.getComparator();
    }
}
