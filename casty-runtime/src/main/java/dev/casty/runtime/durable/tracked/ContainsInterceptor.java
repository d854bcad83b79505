package dev.casty.runtime.durable.tracked;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A view of a collection whose {@code contains} calls a predicate, to observe {@code removeAll} and {@code retainAll}.
 */
final class ContainsInterceptor extends AbstractCollection<Object> {
    private final Collection<?> delegate;
    private final Predicate<Object> contains;

    ContainsInterceptor(Collection<?> delegate, Predicate<Object> contains) {
        this.delegate = delegate;
        this.contains = contains;
    }

    @Override
    @SuppressWarnings("NullAway") // an element may be null
    public boolean contains(@Nullable Object o) {
        return contains.test(o);
    }

    @Override
    @SuppressWarnings("unchecked") // the elements are only read
    public Iterator<Object> iterator() {
        return (Iterator<Object>) delegate.iterator();
    }

    @Override
    public int size() {
        return delegate.size();
    }
}
