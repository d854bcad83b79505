package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.MapEdit;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A map that records its edits by key. */
final class TrackedMap<K, V>
        implements Map<K, V>, EditLogging<Map<K, V>, MapEdit.EntryCodec<K, V>>, MapEdit.EntryCodec<K, V> {
    private final Map<K, V> delegate;
    private final Codec<K> keyCodec;
    private final Codec<V> valueCodec;
    private final EditLog<MapEdit.EntryCodec<K, V>> edits;

    TrackedMap(Map<K, V> delegate, Codec<K> keyCodec, Codec<V> valueCodec, @Nullable EditRecorder owner) {
        this.delegate = delegate;
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
        edits = new EditLog<>(this, owner);
    }

    // ---- recording

    @Override
    public Codec<K> keyCodec() {
        return keyCodec;
    }

    @Override
    public Codec<V> valueCodec() {
        return valueCodec;
    }

    @SuppressWarnings("NullAway") // keys may be null
    void recordPut(K key, V value) {
        edits.add(new MapEdit.Put<>(storedKey(key), value), delegate.size());
    }

    /**
     * Returns the key as the map stores it, so it must be called before a removal. A sorted map finds 1.00 under 1.0,
     * but the map on which the edits are replayed may not.
     */
    @SuppressWarnings("unchecked") // a key of another class throws, as it would in the operation that follows
    @Nullable
    K storedKey(@Nullable Object key) {
        return delegate instanceof TreeMap<K, V> sorted ? sorted.floorKey((K) key) : (K) key;
    }

    /** Records a removal. If the key equals a stored key but is of another class, encoding the edit fails. */
    @SuppressWarnings({"unchecked", "NullAway"}) // keys may be null
    void recordRemove(@Nullable Object key) {
        edits.add(new MapEdit.Remove<>((K) key), delegate.size());
    }

    /** Records an entry's new value if the map still has the entry. Avoids {@code get}, which may reorder it. */
    void recordIfPut(K key, V value) {
        if (delegate.entrySet().contains(new AbstractMap.SimpleImmutableEntry<>(key, value))) {
            recordPut(key, value);
        }
    }

    @Override
    public Consumer<Packer> copy() {
        // The codec preserves the key comparison of BigDecimal only if the copy is sorted too.
        Map<K, V> copy = keyCodec == Codecs.BIG_DECIMAL && delegate instanceof TreeMap<K, V> sorted
                ? new TreeMap<>(sorted)
                : new MapSnapshot<>(delegate);
        return out -> Codecs.map(keyCodec, valueCodec).write(out, copy);
    }

    @Override
    public Map<K, V> delegate() {
        return delegate;
    }

    @Override
    public EditLog<MapEdit.EntryCodec<K, V>> edits() {
        return edits;
    }

    @Override
    public void replayNext(EditReader in) {
        int opcode = in.opcode();
        switch (opcode) {
            case Edit.CLEAR -> delegate.clear();
            case MapEdit.PUT -> delegate.put(in.value(keyCodec), in.value(valueCodec));
            case MapEdit.REMOVE -> {
                var key = in.value(keyCodec);
                in.require(delegate.containsKey(key), "an existing map key, found a missing one");
                delegate.remove(key);
            }
            default -> throw in.unknown(opcode);
        }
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
        return new TrackedKeySet<>(this, delegate.keySet());
    }

    @Override
    public Collection<V> values() {
        return new TrackedMapValues<>(this);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new TrackedEntrySet<>(this, delegate.entrySet());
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
        int size = delegate.size();
        V before = delegate.put(key, value);
        if (before != value || size != delegate.size()) {
            recordPut(key, value);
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
        int size = delegate.size();
        V before = delegate.putIfAbsent(key, value);
        if (before == null && (value != null || size != delegate.size())) {
            recordPut(key, value);
        }
        return before;
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        int size = delegate.size();
        var storedKey = storedKey(key);
        V before = delegate.remove(key);
        if (size != delegate.size()) {
            recordRemove(storedKey);
        }
        return before;
    }

    @Override
    public boolean remove(@Nullable Object key, @Nullable Object value) {
        var storedKey = storedKey(key);
        boolean removed = delegate.remove(key, value);
        if (removed) {
            recordRemove(storedKey);
        }
        return removed;
    }

    @Override
    public @Nullable V replace(K key, V value) {
        V before = delegate.replace(key, value);
        if (before != value && (before != null || delegate.containsKey(key))) {
            recordPut(key, value);
        }
        return before;
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        boolean replaced = delegate.replace(key, oldValue, newValue);
        if (replaced) {
            recordPut(key, newValue);
        }
        return replaced;
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        var recorder = new ReplaceAllRecorder<>(this, function);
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
                ComputeObserver.ofKeyAndValue(delegate, (absent, none) -> function.apply(absent));
        V value = delegate.computeIfAbsent(key, absent -> observer.apply(absent, null));
        if (observer.isCalled() && value != null) {
            recordPut(key, value);
        }
        return value;
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        ComputeObserver<K, V, V> observer = ComputeObserver.ofKeyAndValue(delegate, function);
        var storedKey = storedKey(key);
        return recordComputed(key, storedKey, delegate.computeIfPresent(key, observer), observer);
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        ComputeObserver<K, V, V> observer = ComputeObserver.ofKeyAndValue(delegate, function);
        var storedKey = storedKey(key);
        return recordComputed(key, storedKey, delegate.compute(key, observer), observer);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        ComputeObserver<V, V, V> observer = ComputeObserver.ofValues(delegate, function);
        var storedKey = storedKey(key);
        return recordComputed(key, storedKey, delegate.merge(key, value, observer), observer);
    }

    private @Nullable V recordComputed(
            K key, @Nullable K storedKey, @Nullable V value, ComputeObserver<?, V, V> observer) {
        if (observer.hasRemoved()) {
            recordRemove(storedKey);
        } else if (value != null && observer.hasPut(value)) {
            recordPut(key, value);
        }
        return value;
    }

    @Override
    public void clear() {
        recordClear(delegate.size(), delegate::clear);
    }
}
