package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.packed.PackedMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A part of the state that maps keys to immutable values. A stored element is an array that begins with the key: the
 * value follows, or nothing if the key was removed. Confined to the actor's thread.
 *
 * @param <V> the type of the values
 */
abstract class KeyedPart<V> implements StatePart {
    /** The approximate size of an element without its message or reply. */
    static final int ENTRY_BYTES = 128;

    final PackedMap<V> values;

    /** The previous value of each key that the running handler has changed. */
    private final SequencedMap<String, @Nullable V> before = new LinkedHashMap<>();

    private final Set<String> unwritten = new LinkedHashSet<>();
    private final int valueSize;
    private boolean isUrgent;

    /** Takes the number of array elements that {@link #write} writes. */
    KeyedPart(int valueSize, PackedMap.@Nullable Packing<V> packing) {
        values = new PackedMap<>(packing);
        this.valueSize = valueSize;
    }

    abstract void write(V value, Packer out);

    abstract V read(String key, Unpacker in);

    /** Called after every change to a key, including a rollback. */
    abstract void replaced(@Nullable V previous, @Nullable V current);

    /** Called when a rollback has put a removed value back. */
    void restored(V value) {}

    /** Called when a snapshot replaces the earlier entries. */
    void snapshotTaken() {}

    /** Whether a new value keeps the position of the previous one, instead of becoming the newest. */
    boolean keepsPosition(V previous, V current) {
        return false;
    }

    /** Returns the value of a key, or null. */
    public @Nullable V get(String key) {
        return values.get(key);
    }

    /** Returns a copy of the values, least recently changed first. */
    public List<V> all() {
        var all = new ArrayList<V>(values.size());
        values.forEach((key, value) -> all.add(value));
        return all;
    }

    public boolean isEmpty() {
        return values.size() == 0;
    }

    /** Sets a key, or removes it if the value is null, as part of the running handler's change. */
    final void edit(String key, @Nullable V value) {
        var previous = replace(key, value);
        if (!before.containsKey(key)) {
            before.put(key, previous);
        }
    }

    /** Sets or removes a key between two handlers. No rollback undoes that, and it waits for the next entry. */
    final void note(String key, @Nullable V value) {
        unwritten.add(key);
        replace(key, value);
    }

    /** Makes the changes that wait for the next entry trigger one. */
    public final void writeSoon() {
        isUrgent = !unwritten.isEmpty();
    }

    /** Returns the previous value. */
    private @Nullable V replace(String key, @Nullable V value) {
        var previous = values.get(key);
        if (value == null) {
            values.remove(key);
        } else if (previous != null && keepsPosition(previous, value)) {
            values.replace(key, value);
        } else {
            values.put(key, value);
        }
        replaced(previous, value);
        return previous;
    }

    @Override
    public final void load(Unpacker in) {
        int size = in.unpackArrayHeader();
        if (size != 1 && size != 1 + valueSize) {
            throw new CodecException("a request or call must have 1 or " + (1 + valueSize) + " parts, but had " + size);
        }
        var key = in.unpackString();
        replace(key, size == 1 ? null : read(key, in));
    }

    @Override
    public final byte @Nullable [] change(StateEncoder encoder) {
        if (unwritten.isEmpty()) {
            return before.isEmpty() ? null : encode(before.keySet(), encoder);
        }
        var keys = new LinkedHashSet<>(unwritten);
        keys.addAll(before.keySet());
        return encode(keys, encoder);
    }

    @Override
    public final boolean canWait() {
        return before.isEmpty() && !isUrgent;
    }

    @Override
    public final void accept() {
        isUrgent = false;
        before.clear();
        unwritten.clear();
        values.accept();
    }

    @Override
    public final void rollBack() {
        before.reversed().forEach((key, value) -> {
            if (value != null && values.get(key) == null) {
                values.restore(key, value);
                replaced(null, value);
                restored(value);
            } else {
                replace(key, value);
            }
        });
        before.clear();
    }

    @Override
    public final byte @Nullable [] snapshot(StateEncoder encoder) {
        snapshotTaken();
        return isEmpty()
                ? null
                : encoder.encode(out -> {
                    out.packArrayHeader(values.size());
                    values.forEach((key, value) -> writeElement(key, value, out));
                });
    }

    private byte @Nullable [] encode(Set<String> keys, StateEncoder encoder) {
        return encoder.encodeAll(keys, (key, out) -> writeElement(key, values.get(key), out));
    }

    private void writeElement(String key, @Nullable V value, Packer out) {
        out.packArrayHeader(value == null ? 1 : 1 + valueSize);
        out.packString(key);
        if (value != null) {
            write(value, out);
        }
    }
}
