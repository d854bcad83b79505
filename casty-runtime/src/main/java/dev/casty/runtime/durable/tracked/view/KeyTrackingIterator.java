package dev.casty.runtime.durable.tracked.view;

import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An iterator that reports the key of each element it removes. The key is saved in {@code next()}, because a tree may
 * reuse a removed entry for another key.
 *
 * @param <S> the delegate's element type
 * @param <K> the key type
 * @param <T> this iterator's element type
 */
final class KeyTrackingIterator<S, K, T> implements Iterator<T> {
    private final Iterator<S> delegate;
    private final Function<S, K> key;
    private final Function<S, T> element;
    private final Consumer<K> onRemove;
    private @Nullable K last;

    KeyTrackingIterator(Iterator<S> delegate, Function<S, K> key, Function<S, T> element, Consumer<K> onRemove) {
        this.delegate = delegate;
        this.key = key;
        this.element = element;
        this.onRemove = onRemove;
    }

    @Override
    public boolean hasNext() {
        return delegate.hasNext();
    }

    @Override
    public T next() {
        S next = delegate.next();
        last = key.apply(next);
        return element.apply(next);
    }

    @Override
    @SuppressWarnings("NullAway") // a key may be null
    public void remove() {
        delegate.remove();
        onRemove.accept(last);
    }
}
