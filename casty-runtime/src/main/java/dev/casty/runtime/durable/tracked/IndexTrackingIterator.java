package dev.casty.runtime.durable.tracked;

import java.util.Iterator;

/** An iterator that counts its position, so that it can record removals by index. */
final class IndexTrackingIterator<E> implements Iterator<E> {
    private final IndexTrackedCollection<E, ?> collection;
    private final Iterator<E> delegate;
    private final boolean descending;
    private int next;
    private int last;

    IndexTrackingIterator(IndexTrackedCollection<E, ?> collection, Iterator<E> delegate, boolean descending) {
        this.collection = collection;
        this.delegate = delegate;
        this.descending = descending;
        this.next = descending ? collection.size() - 1 : 0;
    }

    @Override
    public boolean hasNext() {
        return delegate.hasNext();
    }

    @Override
    public E next() {
        E element = delegate.next();
        last = next;
        next += descending ? -1 : 1;
        return element;
    }

    @Override
    public void remove() {
        delegate.remove();
        collection.removedAt(last);
        if (!descending) {
            next--;
        }
    }
}
