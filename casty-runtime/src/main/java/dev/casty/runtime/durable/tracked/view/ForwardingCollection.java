package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.Spliterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A collection that forwards all read-only methods to a delegate. */
public abstract class ForwardingCollection<E, C extends Collection<E>> implements Collection<E> {
    protected final C delegate;

    protected ForwardingCollection(C delegate) {
        this.delegate = delegate;
    }

    public final C delegate() {
        return delegate;
    }

    /** Makes Java serialization write the plain collection, if a subclass is {@code Serializable}. */
    protected final Object writeReplace() {
        return delegate;
    }

    /** Removes the next element that equals {@code o} through the iterator, and returns whether there was one. */
    public static boolean removeNext(Iterator<?> elements, @Nullable Object o) {
        while (elements.hasNext()) {
            if (Objects.equals(o, elements.next())) {
                elements.remove();
                return true;
            }
        }
        return false;
    }

    @Override
    public int size() {
        return delegate.size();
    }

    @Override
    public boolean isEmpty() {
        return delegate.isEmpty();
    }

    @Override
    public boolean contains(@Nullable Object o) {
        return delegate.contains(o);
    }

    @Override
    public boolean containsAll(Collection<?> c) {
        return delegate.containsAll(c);
    }

    @Override
    public Object[] toArray() {
        return delegate.toArray();
    }

    @Override
    public <T> T[] toArray(T[] a) {
        return delegate.toArray(a);
    }

    @Override
    public void forEach(Consumer<? super E> action) {
        delegate.forEach(action);
    }

    @Override
    public Spliterator<E> spliterator() {
        return delegate.spliterator();
    }

    /** Compares the delegates, because some collections equal only their own class, or only themselves. */
    @Override
    @SuppressWarnings("UndefinedEquals")
    public boolean equals(@Nullable Object o) {
        return o == this || delegate.equals(o instanceof ForwardingCollection<?, ?> other ? other.delegate : o);
    }

    @Override
    public int hashCode() {
        return delegate.hashCode();
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
