package dev.casty.runtime.durable.tracked;

import java.util.ListIterator;

/** A list iterator that records its modifications in a tracked list, by index. */
final class TrackedListIterator<E> implements ListIterator<E> {
    private final AbstractTrackedList<E> list;
    private final ListIterator<E> delegate;
    private int lastIndex;

    TrackedListIterator(AbstractTrackedList<E> list, ListIterator<E> delegate) {
        this.list = list;
        this.delegate = delegate;
    }

    @Override
    public boolean hasNext() {
        return delegate.hasNext();
    }

    @Override
    public E next() {
        E element = delegate.next();
        lastIndex = delegate.previousIndex();
        return element;
    }

    @Override
    public boolean hasPrevious() {
        return delegate.hasPrevious();
    }

    @Override
    public E previous() {
        E element = delegate.previous();
        lastIndex = delegate.nextIndex();
        return element;
    }

    @Override
    public int nextIndex() {
        return delegate.nextIndex();
    }

    @Override
    public int previousIndex() {
        return delegate.previousIndex();
    }

    @Override
    public void remove() {
        delegate.remove();
        list.removedAt(lastIndex);
    }

    @Override
    public void set(E e) {
        delegate.set(e);
        list.setAt(lastIndex, e);
    }

    @Override
    public void add(E e) {
        delegate.add(e);
        list.insertedAt(delegate.previousIndex(), e);
    }
}
