package dev.casty.runtime.durable.tracked.watched;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A recovered map. Its three usual views are watched too, and taking any other view counts as a modification. */
class WatchedMap<K, V> extends LinkedHashMap<K, V> implements MutationWatch.Watched {

    private static final long serialVersionUID = 1;

    private transient @Nullable MutationWatch watch;

    WatchedMap(Map<K, V> contents, MutationWatch watch) {
        super(contents);
        this.watch = watch;
    }

    /** Creates a copy for a serialization library, which nothing watches. */
    WatchedMap() {}

    /** Makes Java serialization write the plain map. */
    final Object writeReplace() {
        return new LinkedHashMap<>(this);
    }

    @Override
    public @Nullable MutationWatch watch() {
        return watch;
    }

    private void release() {
        var notified = watch;
        if (notified != null) {
            watch = null;
            notified.beforeMutation();
        }
    }

    @Override
    public @Nullable V put(K key, V value) {
        release();
        return super.put(key, value);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        release();
        super.putAll(entries);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        release();
        return super.putIfAbsent(key, value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        release();
        return super.remove(key);
    }

    @Override
    public boolean remove(@Nullable Object key, @Nullable Object value) {
        release();
        return super.remove(key, value);
    }

    @Override
    public @Nullable V replace(K key, V value) {
        release();
        return super.replace(key, value);
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        release();
        return super.replace(key, expected, value);
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        release();
        super.replaceAll(function);
    }

    @Override
    public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        release();
        return super.computeIfAbsent(key, function);
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        release();
        return super.computeIfPresent(key, function);
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        release();
        return super.compute(key, function);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        release();
        return super.merge(key, value, function);
    }

    @Override
    public void clear() {
        release();
        super.clear();
    }

    @Override
    public SequencedMap<K, V> reversed() {
        release();
        return super.reversed();
    }

    @Override
    public SequencedSet<K> sequencedKeySet() {
        release();
        return super.sequencedKeySet();
    }

    @Override
    public SequencedCollection<V> sequencedValues() {
        release();
        return super.sequencedValues();
    }

    @Override
    public SequencedSet<Map.Entry<K, V>> sequencedEntrySet() {
        release();
        return super.sequencedEntrySet();
    }

    @Override
    public Set<K> keySet() {
        return new SetView<>(super.sequencedKeySet(), each -> each);
    }

    @Override
    public Collection<V> values() {
        return new View<>(super.sequencedValues(), each -> each);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new SetView<>(super.sequencedEntrySet(), this::watched);
    }

    private Map.Entry<K, V> watched(Map.Entry<K, V> entry) {
        return new ForwardingEntry<>(entry) {
            @Override
            public V setValue(V value) {
                release();
                return delegate.setValue(value);
            }
        };
    }

    private class View<E> extends AbstractCollection<E> implements SequencedCollection<E> {

        final SequencedCollection<E> delegate;
        final UnaryOperator<E> mapping;

        View(SequencedCollection<E> delegate, UnaryOperator<E> mapping) {
            this.delegate = delegate;
            this.mapping = mapping;
        }

        @Override
        public int size() {
            return delegate.size();
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return delegate.contains(element);
        }

        @Override
        public boolean remove(@Nullable Object element) {
            release();
            return delegate.remove(element);
        }

        @Override
        public Iterator<E> iterator() {
            return new WatchedIterator<>(delegate.iterator(), mapping, WatchedMap.this::release);
        }

        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliterator(this, delegate.spliterator().characteristics());
        }

        @Override
        public SequencedCollection<E> reversed() {
            return new View<>(delegate.reversed(), mapping);
        }
    }

    private final class SetView<E> extends View<E> implements SequencedSet<E> {

        SetView(SequencedSet<E> delegate, UnaryOperator<E> mapping) {
            super(delegate, mapping);
        }

        @Override
        public SequencedSet<E> reversed() {
            return new SetView<>((SequencedSet<E>) delegate.reversed(), mapping);
        }

        @Override
        @SuppressWarnings("UndefinedEquals") // the delegate is a set
        public boolean equals(@Nullable Object other) {
            return delegate.equals(other);
        }

        @Override
        public int hashCode() {
            return delegate.hashCode();
        }
    }
}
