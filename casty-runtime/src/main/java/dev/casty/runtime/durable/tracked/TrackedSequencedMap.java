package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.view.AbstractTrackedMap;
import dev.casty.runtime.durable.tracked.view.MapLog;
import dev.casty.spi.Recorder;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A tracked map in insertion order. A replayed edit can only append an entry, so a move to the end is recorded as a
 * removal and a put, and after a move to the front the whole map is written.
 */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedSequencedMap<K, V> extends TrackedMap<K, V> implements SequencedMap<K, V> {

    TrackedSequencedMap(SequencedMap<K, V> delegate, Codec<K> key, Codec<V> value, @Nullable Recorder owner) {
        super(delegate, key, value, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedSequencedMap() {
        this(new LinkedHashMap<>(), ForeignCopy.codec(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    private SequencedMap<K, V> sequenced() {
        return (SequencedMap<K, V>) delegate;
    }

    @Override
    public @Nullable V putFirst(K key, V value) {
        if (isEmpty() || Objects.equals(key, sequenced().firstEntry().getKey())) {
            return put(key, value);
        }
        V before = sequenced().putFirst(key, value);
        edits().overflow();
        return before;
    }

    @Override
    public @Nullable V putLast(K key, V value) {
        if (!containsKey(key) || Objects.equals(key, sequenced().lastEntry().getKey())) {
            return put(key, value);
        }
        V before = sequenced().putLast(key, value);
        recordRemove(key);
        recordPut(key, value);
        return before;
    }

    // The interface's default views differ from those of a LinkedHashMap, whose first entry can be modified.

    @Override
    public SequencedSet<K> sequencedKeySet() {
        return (SequencedSet<K>) keySet();
    }

    @Override
    public SequencedCollection<V> sequencedValues() {
        return (SequencedCollection<V>) values();
    }

    @Override
    public SequencedSet<Entry<K, V>> sequencedEntrySet() {
        return (SequencedSet<Entry<K, V>>) entrySet();
    }

    @Override
    public SequencedMap<K, V> reversed() {
        return new ReversedView<>(this);
    }

    private static final class ReversedView<K, V> extends AbstractTrackedMap<K, V> implements SequencedMap<K, V> {
        private final TrackedSequencedMap<K, V> map;

        ReversedView(TrackedSequencedMap<K, V> map) {
            super(map.sequenced().reversed());
            this.map = map;
        }

        @Override
        public MapLog<K, V> log() {
            return map;
        }

        @Override
        public @Nullable V putFirst(K key, V value) {
            return map.putLast(key, value);
        }

        @Override
        public @Nullable V putLast(K key, V value) {
            return map.putFirst(key, value);
        }

        @Override
        public SequencedMap<K, V> reversed() {
            return map;
        }
    }
}
