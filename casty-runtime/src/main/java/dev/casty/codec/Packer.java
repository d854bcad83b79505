package dev.casty.codec;

import io.netty.buffer.ByteBuf;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes MessagePack values to a buffer, using the shortest encoding for each value. Not thread-safe. Like the buffer's
 * own methods, it throws {@link IndexOutOfBoundsException} when the buffer reaches its maximum capacity.
 *
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public final class Packer {
    private static final long MAX_UINT32 = 0xffff_ffffL;

    /**
     * Strings up to this length are copied char by char, without allocation. For longer strings, the JDK's vectorized
     * encoder is faster even with a temporary array and a round trip to check the result.
     */
    private static final int MAX_SHORT = 16;

    private final ByteBuf out;
    private final int maxDepth;
    private final Surroundings surroundings;
    private int depth;
    private boolean isOfField;
    private boolean isForComparison;
    private boolean isForPeer;
    private boolean isErasing;
    private boolean hasErased;
    private @Nullable Consumer<Object> nested;
    private @Nullable BiConsumer<Object, Codec<Object>> visitor;
    private UnaryOperator<BigDecimal> decimals = UnaryOperator.identity();

    /**
     * Creates a packer that appends at the buffer's writer index, with a nesting limit of {@link Unpacker#MAX_DEPTH}.
     */
    public Packer(ByteBuf out) {
        this(out, Unpacker.MAX_DEPTH, Surroundings.NONE);
    }

    /** Like {@link #Packer(ByteBuf)}, with the context of an actor system, which is required to serialize refs. */
    public Packer(ByteBuf out, Surroundings surroundings) {
        this(out, Unpacker.MAX_DEPTH, surroundings);
    }

    /** Creates a packer that appends at the buffer's writer index, with a nesting limit of {@code maxDepth}. */
    public Packer(ByteBuf out, int maxDepth) {
        this(out, maxDepth, Surroundings.NONE);
    }

    private Packer(ByteBuf out, int maxDepth, Surroundings surroundings) {
        this.out = out;
        this.maxDepth = maxDepth;
        this.surroundings = surroundings;
    }

    /** Returns the context in which refs are serialized. */
    public Surroundings surroundings() {
        return surroundings;
    }

    /**
     * Declares that the top-level value is a field of a durable actor, and returns this packer. Such a field may be a
     * sorted collection with a custom comparator, because recovery takes the comparator from the collection that the
     * constructor created. For use by the runtime.
     *
     * @hidden
     */
    public Packer ofField() {
        isOfField = true;
        return this;
    }

    /** Returns whether the next value is an actor's field itself, rather than a value nested in it. */
    boolean isOfField() {
        return isOfField && depth == 0;
    }

    /**
     * Declares that the output is only compared and never read, and returns this packer. A collection whose order has
     * no meaning, such as a set, is then written as a map from its elements to nil, so that every array is ordered. For
     * use by the runtime.
     *
     * @hidden
     */
    public Packer forComparison() {
        isForComparison = true;
        return this;
    }

    /**
     * Like {@link #forComparison()}, and writes each {@code BigDecimal} as the function maps it.
     *
     * @hidden
     */
    public Packer forComparison(UnaryOperator<BigDecimal> canonical) {
        decimals = canonical;
        return forComparison();
    }

    BigDecimal canonical(BigDecimal value) {
        return decimals.apply(value);
    }

    boolean isForComparison() {
        return isForComparison;
    }

    /**
     * Passes each collection or map inside the top-level value to a callback, and returns this packer. For use by the
     * runtime.
     *
     * @hidden
     */
    public Packer reportingNested(Consumer<Object> callback) {
        nested = callback;
        return this;
    }

    /**
     * Makes {@link #packNullable} pass each value and its codec to a callback instead of writing it, and returns this
     * packer. For use by the runtime.
     *
     * @hidden
     */
    public Packer visiting(BiConsumer<Object, Codec<Object>> callback) {
        visitor = callback;
        return this;
    }

    /**
     * Returns whether generated code got a codec from the application. For use by the runtime.
     *
     * @hidden
     */
    public static boolean isCustom(Codec<?> codec) {
        return codec instanceof CheckedCodec;
    }

    void beforeCollection(Object collection) {
        if (nested != null && depth > 0) {
            nested.accept(collection);
        }
    }

    /** Returns the underlying buffer. */
    public ByteBuf buffer() {
        return out;
    }

    /**
     * Increments the nesting depth. Call it before writing the contents of an array or a map.
     *
     * @throws CodecException if the nesting limit is exceeded
     */
    public void enter() {
        if (++depth > maxDepth) {
            throw new CodecException("the value exceeds the maximum nesting depth of " + maxDepth
                    + " arrays and maps; use a list instead of a recursive type");
        }
    }

    /** Decrements the nesting depth. Call it after writing the contents of an array or a map. */
    public void leave() {
        depth--;
    }

    /** Writes nil, which represents null. */
    public void packNil() {
        out.writeByte(Format.NIL);
    }

    /** Writes a boolean. */
    public void packBoolean(boolean value) {
        out.writeByte(value ? Format.TRUE : Format.FALSE);
    }

    /** Writes an integer. */
    public void packInt(int value) {
        if (value >= Format.MIN_FIXINT && value <= Byte.MAX_VALUE) {
            out.writeByte(value);
        } else if (value < 0) {
            packNegative(value);
        } else if (value <= 0xff) {
            out.writeShort(Format.UINT8 << 8 | value);
        } else if (value <= 0xffff) {
            out.writeMedium(Format.UINT16 << 16 | value);
        } else {
            out.writeByte(Format.UINT32);
            out.writeInt(value);
        }
    }

    private void packNegative(int value) {
        if (value >= Byte.MIN_VALUE) {
            out.writeShort(Format.INT8 << 8 | (value & 0xff));
        } else if (value >= Short.MIN_VALUE) {
            out.writeMedium(Format.INT16 << 16 | (value & 0xffff));
        } else {
            out.writeByte(Format.INT32);
            out.writeInt(value);
        }
    }

    /** Writes an integer. A value that fits in an {@code int} is encoded exactly as by {@link #packInt}. */
    public void packLong(long value) {
        if (value == (int) value) {
            packInt((int) value);
        } else if (value > 0 && value <= MAX_UINT32) {
            out.writeByte(Format.UINT32);
            out.writeInt((int) value);
        } else {
            out.writeByte(value > 0 ? Format.UINT64 : Format.INT64);
            out.writeLong(value);
        }
    }

    /** Writes a 32-bit float, preserving its exact bits. */
    public void packFloat(float value) {
        out.writeByte(Format.FLOAT32);
        out.writeInt(Float.floatToRawIntBits(value));
    }

    /** Writes a 64-bit float, preserving its exact bits. */
    public void packDouble(double value) {
        out.writeByte(Format.FLOAT64);
        out.writeLong(Double.doubleToRawLongBits(value));
    }

    /**
     * Writes a string as UTF-8. An unpaired surrogate, which UTF-8 can't represent, is encoded in three bytes as in
     * WTF-8, so every Java string is read back unchanged.
     */
    public void packString(String value) {
        boolean packed = value.length() <= MAX_SHORT ? packShortAscii(value) : packUtf8(value);
        if (!packed) {
            packAnyString(value);
        }
    }

    /**
     * The fast path for ASCII, whose encoded length is known in advance. For any other string, returns false without
     * advancing the writer index.
     */
    private boolean packShortAscii(String value) {
        int length = value.length();
        out.ensureWritable(1 + length);
        int start = out.writerIndex() + 1;
        int seen = out.hasArray()
                ? copyChars(value, out.array(), out.arrayOffset() + start)
                : copyChars(value, out, start);
        if (seen >= 0x80) {
            return false;
        }
        packStringHeader(length);
        out.writerIndex(start + length);
        return true;
    }

    /** Returns false without writing if the JDK's encoder replaced an unpaired surrogate. */
    private boolean packUtf8(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        if (!value.equals(new String(encoded, StandardCharsets.UTF_8))) {
            return false;
        }
        packStringHeader(encoded.length);
        out.writeBytes(encoded);
        return true;
    }

    private void packAnyString(String value) {
        long length = Utf8.length(value);
        if (length > Integer.MAX_VALUE) {
            throw new CodecException("a string of " + length + " bytes exceeds the maximum buffer size");
        }
        packStringHeader((int) length);
        out.ensureWritable((int) length);
        Utf8.set(out, out.writerIndex(), value);
        out.writerIndex(out.writerIndex() + (int) length);
    }

    /** Copies the low byte of each char, and returns the bitwise OR of all chars, which reveals any non-ASCII char. */
    private static int copyChars(String value, byte[] to, int index) {
        int length = value.length();
        int seen = 0;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            seen |= c;
            to[index + i] = (byte) c;
        }
        return seen;
    }

    private static int copyChars(String value, ByteBuf to, int index) {
        int length = value.length();
        int seen = 0;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            seen |= c;
            to.setByte(index + i, c);
        }
        return seen;
    }

    private void packStringHeader(int length) {
        if (length <= Format.MAX_FIXSTR) {
            out.writeByte(Format.FIXSTR | length);
        } else {
            packLength(length, Format.STR8);
        }
    }

    /** Relies on the formats for 16-bit and 32-bit lengths directly following the one for 8-bit lengths. */
    private void packLength(int length, int format8) {
        if (length <= 0xff) {
            out.writeShort(format8 << 8 | length);
        } else {
            packLongLength(length, format8 + 1);
        }
    }

    private void packLongLength(int length, int format16) {
        if (length <= 0xffff) {
            out.writeMedium(format16 << 16 | length);
        } else {
            out.writeByte(format16 + 1);
            out.writeInt(length);
        }
    }

    /** Writes a byte array as binary data. */
    public void packBinary(byte[] value) {
        packBinaryHeader(value.length);
        out.writeBytes(value);
    }

    /** Writes the header of binary data. The caller must then write {@code length} bytes to the {@link #buffer}. */
    void packBinaryHeader(int length) {
        packLength(length, Format.BIN8);
    }

    /** Writes an array header, which must be followed by {@code count} values. */
    public void packArrayHeader(int count) {
        packCount(count, Format.FIXARRAY, Format.ARRAY16);
    }

    /** Writes a map header, which must be followed by {@code count} key-value pairs. */
    public void packMapHeader(int count) {
        packCount(count, Format.FIXMAP, Format.MAP16);
    }

    /** Writes the header of an array and {@linkplain #enter enters} it. */
    void enterArray(int count) {
        packArrayHeader(count);
        enter();
    }

    /** Like {@link #packArrayHeader}, with a mark for {@link Unpacker#isMarked}. */
    void packMarkedArrayHeader(int count) {
        out.writeByte(Format.ARRAY32);
        out.writeInt(count);
    }

    /** Like {@link #packMapHeader}, with a mark for {@link Unpacker#isMarked}. */
    void packMarkedMapHeader(int count) {
        out.writeByte(Format.MAP32);
        out.writeInt(count);
    }

    private void packCount(int count, int fix, int format16) {
        if (count < 0) {
            throw new IllegalArgumentException("count must not be negative, but was " + count);
        } else if (count <= Format.MAX_FIXCOUNT) {
            out.writeByte(fix | count);
        } else {
            packLongLength(count, format16);
        }
    }

    /** Writes a pre-encoded key. The result is the same as calling {@link #packString} with the key's name. */
    public void packKey(Key key) {
        ((EncodedKey) key).writeTo(out);
    }

    /** Writes a value with the given codec, or nil if the value is null. */
    @SuppressWarnings("unchecked") // the visitor uses the codec only for values of its type
    public <T> void packNullable(@Nullable T value, Codec<T> codec) {
        if (value == null) {
            packNil();
        } else if (visitor == null) {
            codec.write(this, value);
        } else {
            visitor.accept(value, (Codec<Object>) codec);
        }
    }

    /** Makes this packer mark {@code @Required} components for another node, and returns it. */
    public Packer forPeer() {
        isForPeer = true;
        return this;
    }

    /** Returns how many map entries {@link #markRequired()} writes. For generated code. */
    public int requiredMarks() {
        return isForPeer ? 1 : 0;
    }

    /**
     * Writes the map entry that precedes a {@code @Required} component, if the reader is another node. For generated
     * code.
     */
    public void markRequired() {
        markRequired(false);
    }

    /**
     * Like {@link #markRequired()}, and records whether zero or false differs from a missing value. For generated code.
     */
    public void markRequired(boolean zeroCounts) {
        if (!isForPeer) {
            return;
        }
        packString(Unpacker.REQUIRED);
        if (zeroCounts) {
            packBoolean(true);
        } else {
            packNil();
        }
    }

    /** Makes this packer leave out {@code @Sensitive} components, and returns it. */
    public Packer erasing() {
        isErasing = true;
        return this;
    }

    /** Returns whether a {@code @Sensitive} component is written. For generated code. */
    public boolean keepsSensitive() {
        hasErased |= isErasing;
        return !isErasing;
    }

    /** Returns whether this packer has left out a component. */
    public boolean hasErased() {
        return hasErased;
    }
}
