package dev.casty.runtime.durable.tracked.watched;

import java.util.Iterator;
import java.util.function.Function;

/** An iterator that maps its elements, and runs a callback before it removes one. */
record WatchedIterator<S, T>(Iterator<S> delegate, Function<S, T> mapping, Runnable beforeRemoval)
        implements Iterator<T> {

    @Override
    public boolean hasNext() {
        return delegate.hasNext();
    }

    @Override
    public T next() {
        return mapping.apply(delegate.next());
    }

    @Override
    public void remove() {
        beforeRemoval.run();
        delegate.remove();
    }
}
