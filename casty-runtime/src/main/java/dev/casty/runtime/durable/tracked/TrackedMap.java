package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.MapEdit;
import dev.casty.runtime.durable.tracked.view.AbstractTrackedMap;
import dev.casty.runtime.durable.tracked.view.MapLog;
import dev.casty.spi.Recorder;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A map that records its edits by key. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedMap<K, V> extends AbstractTrackedMap<K, V>
        implements EditLogging<Map<K, V>, MapEdit.EntryCodec<K, V>>,
                MapEdit.EntryCodec<K, V>,
                MapLog<K, V>,
                Serializable {
    private final Codec<K> keyCodec;
    private final Codec<V> valueCodec;
    private final EditLog<MapEdit.EntryCodec<K, V>> edits;

    TrackedMap(Map<K, V> delegate, Codec<K> keyCodec, Codec<V> valueCodec, @Nullable Recorder owner) {
        super(delegate);
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
        edits = new EditLog<>(this, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedMap() {
        this(new LinkedHashMap<>(), ForeignCopy.codec(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    /** Returns a wrapper with the same interfaces as the map. */
    static <K, V> Map<K, V> of(Map<K, V> map, Codec<K> key, Codec<V> value, @Nullable Recorder owner) {
        return switch (map) {
            case NavigableMap<K, V> sorted -> new TrackedNavigableMap<>(sorted, key, value, owner);
            case SequencedMap<K, V> sequenced -> new TrackedSequencedMap<>(sequenced, key, value, owner);
            default -> new TrackedMap<>(map, key, value, owner);
        };
    }

    @Override
    public final MapLog<K, V> log() {
        return this;
    }

    @Override
    public Codec<K> keyCodec() {
        return keyCodec;
    }

    @Override
    public Codec<V> valueCodec() {
        return valueCodec;
    }

    @Override
    @SuppressWarnings("NullAway") // keys may be null
    public void recordPut(K key, V value) {
        edits.add(new MapEdit.Put<>(storedKey(key), value), delegate.size());
    }

    @Override
    @SuppressWarnings("unchecked") // a key of another class throws, as it would in the operation that follows
    public @Nullable K storedKey(@Nullable Object key) {
        return delegate instanceof TreeMap<K, V> sorted ? sorted.floorKey((K) key) : (K) key;
    }

    @Override
    @SuppressWarnings("NullAway") // keys may be null
    public void recordRemove(@Nullable K key) {
        edits.add(new MapEdit.Remove<>(key), delegate.size());
    }

    @Override
    public void clearAll(Runnable clearing) {
        recordClear(delegate.size(), clearing);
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
    public final EditLog<MapEdit.EntryCodec<K, V>> edits() {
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
}
