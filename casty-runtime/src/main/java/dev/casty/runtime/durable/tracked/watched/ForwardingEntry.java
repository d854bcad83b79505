package dev.casty.runtime.durable.tracked.watched;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map entry that behaves like its delegate. A subclass implements {@link #setValue}, to notice the change. */
public abstract class ForwardingEntry<K, V> implements Map.Entry<K, V> {
    protected final Map.Entry<K, V> delegate;

    protected ForwardingEntry(Map.Entry<K, V> delegate) {
        this.delegate = delegate;
    }

    @Override
    public K getKey() {
        return delegate.getKey();
    }

    @Override
    public V getValue() {
        return delegate.getValue();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return delegate.equals(other);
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
