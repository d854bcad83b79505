package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The base of a tracked map and of its views that are maps. It infers an edit from the size of the whole map, because a
 * range has to count its entries.
 */
public abstract class AbstractTrackedMap<K, V> implements Map<K, V> {
    protected final Map<K, V> delegate;

    protected AbstractTrackedMap(Map<K, V> delegate) {
        this.delegate = delegate;
    }

    public final Map<K, V> delegate() {
        return delegate;
    }

    public abstract MapLog<K, V> log();

    /** Makes Java serialization write the plain map, if a subclass is {@code Serializable}. */
    protected final Object writeReplace() {
        return delegate;
    }

    // ---- reading

    @Override
    public int size() {
        return delegate.size();
    }

    @Override
    public boolean isEmpty() {
        return delegate.isEmpty();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return delegate.containsKey(key);
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return delegate.containsValue(value);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return delegate.get(key);
    }

    @Override
    public @Nullable V getOrDefault(@Nullable Object key, @Nullable V defaultValue) {
        return delegate.getOrDefault(key, defaultValue);
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        delegate.forEach(action);
    }

    @Override
    public Set<K> keySet() {
        return TrackedKeySet.of(log(), delegate.keySet());
    }

    @Override
    public Collection<V> values() {
        return TrackedMapValues.of(log(), delegate);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return TrackedEntrySet.of(log(), delegate);
    }

    @Override
    public boolean equals(@Nullable Object o) {
        return o == this || delegate.equals(o);
    }

    @Override
    public int hashCode() {
        return delegate.hashCode();
    }

    @Override
    public String toString() {
        return delegate.toString();
    }

    // ---- editing

    @Override
    public @Nullable V put(K key, V value) {
        int size = log().size();
        V before = delegate.put(key, value);
        if (before != value || size != log().size()) {
            log().recordPut(key, value);
        }
        return before;
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> m) {
        delegate.putAll(Map.of()); // throws if the map is unmodifiable
        for (var entry : m.entrySet()) {
            put(entry.getKey(), entry.getValue());
        }
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        int size = log().size();
        V before = delegate.putIfAbsent(key, value);
        if (before == null && (value != null || size != log().size())) {
            log().recordPut(key, value);
        }
        return before;
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        int size = log().size();
        var storedKey = log().storedKey(key);
        V before = delegate.remove(key);
        if (size != log().size()) {
            log().recordRemove(storedKey);
        }
        return before;
    }

    @Override
    public boolean remove(@Nullable Object key, @Nullable Object value) {
        var storedKey = log().storedKey(key);
        boolean removed = delegate.remove(key, value);
        if (removed) {
            log().recordRemove(storedKey);
        }
        return removed;
    }

    @Override
    public @Nullable V replace(K key, V value) {
        V before = delegate.replace(key, value);
        if (before != value && (before != null || delegate.containsKey(key))) {
            log().recordPut(key, value);
        }
        return before;
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        boolean replaced = delegate.replace(key, oldValue, newValue);
        if (replaced) {
            log().recordPut(key, newValue);
        }
        return replaced;
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        var recorder = new ReplaceAllRecorder<>(log(), function);
        try {
            delegate.replaceAll(recorder);
        } finally { // some values may have been replaced before an exception
            recorder.end();
        }
    }

    @Override
    @SuppressWarnings("NullAway") // there is no previous value
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        Objects.requireNonNull(function);
        ComputeObserver<K, V, V> observer =
                ComputeObserver.ofKeyAndValue(log().delegate(), (absent, _) -> function.apply(absent));
        V value = delegate.computeIfAbsent(key, absent -> observer.apply(absent, null));
        if (observer.isCalled() && value != null) {
            log().recordPut(key, value);
        }
        return value;
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        ComputeObserver<K, V, V> observer = ComputeObserver.ofKeyAndValue(log().delegate(), function);
        var storedKey = log().storedKey(key);
        return recordComputed(key, storedKey, delegate.computeIfPresent(key, observer), observer);
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        ComputeObserver<K, V, V> observer = ComputeObserver.ofKeyAndValue(log().delegate(), function);
        var storedKey = log().storedKey(key);
        return recordComputed(key, storedKey, delegate.compute(key, observer), observer);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        ComputeObserver<V, V, V> observer = ComputeObserver.ofValues(log().delegate(), function);
        var storedKey = log().storedKey(key);
        return recordComputed(key, storedKey, delegate.merge(key, value, observer), observer);
    }

    private @Nullable V recordComputed(
            K key, @Nullable K storedKey, @Nullable V value, ComputeObserver<?, V, V> observer) {
        if (observer.hasRemoved()) {
            log().recordRemove(storedKey);
        } else if (value != null && observer.hasPut(value)) {
            log().recordPut(key, value);
        }
        return value;
    }

    @Override
    public void clear() {
        log().clearView(delegate.keySet(), delegate::clear);
    }
}
