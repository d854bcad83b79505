package dev.casty.runtime.durable.packed;

import static dev.casty.runtime.durable.packed.RecordIndex.NONE;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map whose values are in the order of their last change. It keeps those that its {@link Packing} selects in a {@link PackedTable},
 * and the others as objects. Each value has a number that orders it among both kinds. Not thread-safe.
 *
 * @param <V> the type of the values, which must be immutable. A packed one is decoded for each use
 */
public final class PackedMap<V> {
    private final @Nullable Packing<V> packing;
    private final SequencedMap<String, Ordered<V>> objects = new LinkedHashMap<>();

    /** Null while nothing is packed. */
    private @Nullable PackedTable table;

    // These may overflow, so orders are compared by their difference.
    private int highestOrder;
    private int lowestOrder;

    /** Converts values to and from their packed form. */
    public interface Packing<V> {
        /** Only values whose keys begin with this prefix can be packed. */
        String prefix();

        /** Returns null for a value that must remain an object. */
        @Nullable
        PackedValue pack(V value);

        V unpack(String key, PackedValue packed);
    }

    private record Ordered<V>(int order, V value) {}

    /** Without a packing, all values remain objects. */
    public PackedMap(@Nullable Packing<V> packing) {
        this.packing = packing;
    }

    public int size() {
        return objects.size() + packedSize();
    }

    public @Nullable V get(String key) {
        var object = objects.get(key);
        if (object != null) {
            return object.value;
        }
        int record = recordOf(key);
        return record == NONE ? null : packing().unpack(key, table().records.value(record));
    }

    /** Whether the first key has been changed before the second. The map must have both. */
    public boolean precedes(String first, String second) {
        return orderOf(first) - orderOf(second) < 0;
    }

    private int orderOf(String key) {
        var object = objects.get(key);
        return object != null ? object.order : table().records.order(recordOf(key));
    }

    /** Visits all keys and values, oldest first. */
    public void forEach(BiConsumer<String, V> action) {
        int record = table == null ? NONE : table.first();
        for (var each : objects.entrySet()) {
            while (record != NONE && table().records.order(record) - each.getValue().order < 0) {
                record = visit(record, action);
            }
            action.accept(each.getKey(), each.getValue().value);
        }
        while (record != NONE) {
            record = visit(record, action);
        }
    }

    /** Returns the next record. */
    private int visit(int record, BiConsumer<String, V> action) {
        var key = keyOf(record);
        action.accept(key, packing().unpack(key, table().records.value(record)));
        return table().liveFrom(table().records.next(record));
    }

    /** Returns the values that are not packed, oldest first. */
    public Stream<V> objects() {
        return objects.values().stream().map(Ordered::value);
    }

    // ---- changes

    /** Makes a value the newest one. */
    public void put(String key, V value) {
        remove(key);
        var packed = pack(key, value);
        if (packed == null) {
            objects.put(key, new Ordered<>(++highestOrder, value));
        } else {
            table = table == null ? new PackedTable() : table;
            table.add(encode(key), ++highestOrder, packed);
        }
    }

    /** Like {@link #put}, but keeps the key's position unless the value has grown or changed its expiry time. */
    public void replace(String key, V value) {
        var packed = pack(key, value);
        var object = objects.get(key);
        int record = recordOf(key);
        if (packed == null && object != null) {
            objects.put(key, new Ordered<>(object.order, value));
        } else if (packed == null || record == NONE || !table().tryToOverwrite(record, encode(key), packed)) {
            put(key, value);
        }
    }

    public void remove(String key) {
        int record = objects.remove(key) == null ? recordOf(key) : NONE;
        if (record != NONE) {
            table().remove(record);
        }
    }

    /** Undoes a removal since the last {@link #accept}. A packed value gets its position back, and an object becomes the oldest. */
    public void restore(String key, V value) {
        if (pack(key, value) == null) {
            objects.putFirst(key, new Ordered<>(--lowestOrder, value));
            return;
        } else if (table != null) {
            table.restore(encode(key));
        }
        replace(key, value);
    }

    /** Makes the removals so far final, so that their space can be reclaimed. */
    public void accept() {
        if (table != null) {
            table = table.size() == 0 ? null : table.accept();
        }
    }

    // ---- the packed values

    public int packedSize() {
        return table == null ? 0 : table.size();
    }

    public long packedBytes() {
        return table == null ? 0 : table.heapBytes();
    }

    /** Returns the key of the oldest packed value, or null. */
    public @Nullable String firstPacked() {
        return keyAt(PackedTable::first);
    }

    /** Returns the key of the oldest packed value that {@linkplain PackedValue#hasPayload has a payload}, or null. */
    public @Nullable String firstWithPayload() {
        return keyAt(PackedTable::firstWithPayload);
    }

    /** Returns the key of the packed value with the earliest expiry time, or null. */
    public @Nullable String firstToExpire() {
        return keyAt(PackedTable::firstToExpire);
    }

    /** Returns the earliest expiry time of a packed value, or {@link Long#MAX_VALUE}. */
    public long earliestExpiry() {
        int record = table == null ? NONE : table.firstToExpire();
        return record == NONE ? Long.MAX_VALUE : table().records.expiry(record);
    }

    /** Returns the latest expiry time of a packed value, or {@link Long#MIN_VALUE}. */
    public long latestExpiry() {
        return table == null ? Long.MIN_VALUE : table.latestExpiry();
    }

    private @Nullable String keyAt(ToIntFunction<PackedTable> search) {
        int record = table == null ? NONE : search.applyAsInt(table);
        return record == NONE ? null : keyOf(record);
    }

    private @Nullable PackedValue pack(String key, V value) {
        return packing != null && key.startsWith(packing.prefix()) ? packing.pack(value) : null;
    }

    private int recordOf(String key) {
        return table != null && key.startsWith(packing().prefix()) ? table.find(encode(key)) : NONE;
    }

    private byte[] encode(String key) {
        return Texts.encode(key.substring(packing().prefix().length()));
    }

    private String keyOf(int record) {
        return packing().prefix() + Texts.decode(table().records.key(record));
    }

    private Packing<V> packing() {
        return Objects.requireNonNull(packing, "packing");
    }

    private PackedTable table() {
        return Objects.requireNonNull(table, "table");
    }
}
