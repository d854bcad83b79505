package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a collection, or the keys or values of a map, in iteration order. Each is encoded on demand. Once the
 * column is {@linkplain #settle settled}, only the mutable ones keep their encoding, because a reference is enough to
 * recognize the others.
 */
final class Column {

    /** Stands for the former value of a recovered element that has been modified. MessagePack never uses this byte. */
    static final byte[] UNKNOWN = {(byte) 0xc1};

    private final @Nullable Object[] objects;
    private final Codec<Object> codec;
    private final ElementEncoder encoder;
    private final BitSet mutable = new BitSet(0);
    private byte @Nullable [] @Nullable [] encodings;
    private boolean isSettled;

    @SuppressWarnings("unchecked") // the codec belongs to the same field as the objects
    Column(@Nullable Object[] objects, Codec<?> codec, ElementEncoder encoder) {
        this.objects = objects;
        this.codec = (Codec<Object>) codec;
        this.encoder = encoder;
    }

    /** Returns a column of the same size, to be filled by {@link #load}. */
    Column blank() {
        return new Column(new Object[objects.length], codec, encoder);
    }

    void load(int index, byte[] encoding) {
        mutable.set(index);
        remember(index, encoding);
    }

    int size() {
        return objects.length;
    }

    /** Whether an element has the value that an element of an earlier column had. */
    boolean isSame(int index, Column earlier, int earlierIndex) {
        if (objects[index] == earlier.objects[earlierIndex]
                && !earlier.mutable.get(earlierIndex)
                && !encoder.isStale()) {
            return true;
        }
        var before = earlier.encoded(earlierIndex);
        return Arrays.equals(before, encoded(index, before));
    }

    /** Whether an element is the same object as one of an earlier column, though it may have been modified. */
    boolean isIdentical(int index, Column earlier, int earlierIndex) {
        return objects[index] == earlier.objects[earlierIndex];
    }

    ElementEncoder encoder() {
        return encoder;
    }

    byte[] encoded(int index) {
        return encoded(index, null);
    }

    private byte[] encoded(int index, byte @Nullable [] likely) {
        var known = encodings == null ? null : encodings[index];
        if (known != null) {
            return known;
        }
        var encoding = encoder.encode(out -> write(index, out), likely);
        if (encoder.wasMutable() && isSettled) {
            return UNKNOWN;
        } else if (encoder.wasMutable()) {
            mutable.set(index);
        }
        remember(index, encoding);
        return encoding;
    }

    private void remember(int index, byte[] encoding) {
        var all = encodings == null ? new byte[objects.length][] : encodings;
        all[index] = encoding;
        encodings = all;
    }

    /** Writes the current value of an element. */
    void write(int index, Packer out) {
        out.enter(); // the same nesting limit as in the whole collection
        out.packNullable(objects[index], codec);
        out.leave();
    }

    /** Writes an element as it was when it was examined. Thread-safe once the column is settled. */
    void writeExamined(int index, Packer out) {
        if (mutable.get(index)) {
            out.buffer().writeBytes(encoded(index));
        } else {
            write(index, out);
        }
    }

    /** Makes this column a baseline, in which every element that has not been encoded counts as immutable. */
    void settle() {
        var all = encodings;
        encodings = null;
        if (all != null) {
            mutable.stream().forEach(index -> remember(index, Objects.requireNonNull(all[index], "encoding")));
        }
        isSettled = true;
    }

    void forgetMutable() {
        settle();
        IntStream.range(0, size()).filter(index -> encoded(index) == UNKNOWN).forEach(index -> load(index, UNKNOWN));
    }

    boolean isImmutable() {
        return mutable.isEmpty();
    }

    long mutableBytes() {
        return mutable.stream().mapToLong(index -> encoded(index).length).sum();
    }

    /** Whether two keys have the same encoding, as two arrays can, or the refs to an actor and to its successor. */
    boolean hasDuplicates() {
        var seen = new HashSet<Bytes>();
        return !mutable.stream().allMatch(index -> seen.add(new Bytes(encoded(index))));
    }

    /** Whether a decoded copy of a key finds the key in a recovered collection, which that of an array doesn't. */
    boolean isEqualToItsCopy(int index) {
        if (objects[index] instanceof String || objects[index] instanceof Integer || objects[index] instanceof Long) {
            return true;
        }
        Supplier<@Nullable Object> copy = () -> encoder.reader(encoded(index)).unpackNullable(codec);
        var first = copy.get();
        var second = copy.get();
        return Objects.equals(first, second) && Objects.hashCode(first) == Objects.hashCode(second);
    }
}
