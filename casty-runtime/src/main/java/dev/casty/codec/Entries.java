package dev.casty.codec;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Serializes maps in iteration order. Null keys and values are encoded as nil. */
final class Entries {
    private Entries() {}

    static <K, V> void write(Packer out, Map<K, V> value, Codec<K> keys, Codec<V> values) {
        write(out, value, keys, values, false);
    }

    /** Writes a map whose declared type is unsorted, but which may be sorted at run time. */
    static <K, V> void writeAny(Packer out, Map<K, V> value, Codec<K> keys, Codec<V> values) {
        boolean isMarked = value instanceof SortedMap<K, V> sorted
                ? Order.isMarked(out, sorted, sorted.size(), sorted.comparator(), keys)
                : Order.isMarkedView(out, value, keys);
        write(out, value, keys, values, isMarked);
    }

    private static <K, V> void write(Packer out, Map<K, V> value, Codec<K> keys, Codec<V> values, boolean isMarked) {
        if (value instanceof IdentityHashMap) {
            throw new CodecException(
                    "an IdentityHashMap is not serializable, because its keys would lose their identity; use a"
                            + " HashMap");
        }
        out.beforeCollection(value);
        int left = value.size();
        if (isMarked) {
            out.packMarkedMapHeader(left);
        } else {
            out.packMapHeader(left);
        }
        out.enter();
        boolean marksKey = isMarked && Order.marksFirstKey(left);
        for (var entry : value.entrySet()) {
            if (marksKey) {
                Order.writeFirstKey(out, entry.getKey(), keys);
                marksKey = false;
            } else {
                out.packNullable(entry.getKey(), keys);
            }
            out.packNullable(entry.getValue(), values);
            left--;
        }
        out.leave();
        if (left != 0) {
            throw new CodecException("a map was modified by another thread while it was being serialized");
        }
    }

    static <K, V> void writeSorted(Packer out, SortedMap<K, V> value, Codec<K> keys, Codec<V> values) {
        write(out, value, keys, values, Order.isMarked(value, value.comparator()));
    }

    @SuppressWarnings({"unchecked", "NonApiType"}) // put() rejects keys that the comparator can't handle
    static <K, V> TreeMap<K, V> readSorted(Unpacker in, Codec<K> keys, Codec<V> values) {
        var order = in.isMarked() ? (Comparator<? super K>) Order.IGNORING_CASE : null;
        return read(in, keys, values, capacity -> new TreeMap<>(order));
    }

    /** Reads a map written by {@link #writeAny}. {@code M} must be an interface that {@code TreeMap} implements. */
    @SuppressWarnings("unchecked")
    static <K, V, M extends Map<K, V>> M readAny(Unpacker in, Codec<K> keys, Codec<V> values, IntFunction<M> make) {
        return in.isMarked()
                ? (M) read(in, keys, values, capacity -> new TreeMap<K, V>(Order.ofMarked(keys)))
                : read(in, keys, values, make);
    }

    @SuppressWarnings("NullAway") // keys and values may be null
    static <K, V, M extends Map<K, V>> M read(Unpacker in, Codec<K> keys, Codec<V> values, IntFunction<M> make) {
        int count = in.unpackMapHeader();
        M value = make.apply(Sequences.firstCapacity(count));
        in.enter();
        for (int i = 0; i < count; i++) {
            int before = value.size();
            put(in, value, in.unpackNullable(keys), in.unpackNullable(values));
            if (value.size() == before && !in.hasRefs()) {
                throw in.failure("expected distinct keys in a map, found a duplicate");
            }
        }
        in.leave();
        return in.afterCollection(value);
    }

    private static <K, V> void put(Unpacker in, Map<K, V> map, K key, V value) {
        try {
            map.put(key, value);
        } catch (NullPointerException | ClassCastException e) {
            throw in.failure(
                    "a " + map.getClass().getSimpleName() + " can't hold a key that is " + Sequences.kind(key), e);
        }
    }
}
