package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The base of tracked collections that remove elements one at a time through their iterator, which records each
 * removal. The delegate is first asked to remove nothing, because an unmodifiable collection throws even then.
 */
abstract class ElementTrackedCollection<E, C extends Collection<E>> extends ForwardingCollection<E, C> {
    ElementTrackedCollection(C delegate) {
        super(delegate);
    }

    @Override
    public abstract Iterator<E> iterator();

    /** Throws in the views of a map. A collection that supports adding must override this and {@link #addAll}. */
    @Override
    public boolean add(E element) {
        return delegate.add(element);
    }

    @Override
    public boolean addAll(Collection<? extends E> c) {
        return delegate.addAll(c);
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        checkModifiable();
        Objects.requireNonNull(filter);
        boolean removed = false;
        for (var elements = iterator(); elements.hasNext(); ) {
            if (filter.test(elements.next())) {
                elements.remove();
                removed = true;
            }
        }
        return removed;
    }

    @Override
    public boolean removeAll(Collection<?> c) {
        checkModifiable();
        return removeIf(c::contains);
    }

    @Override
    public boolean retainAll(Collection<?> c) {
        checkModifiable();
        Objects.requireNonNull(c);
        return removeIf(element -> !c.contains(element));
    }

    final void checkModifiable() {
        delegate.removeAll(Collections.emptyList()); // unlike List.of(), it allows contains(null)
    }
}
