package dev.casty.codec;

import io.netty.buffer.ByteBuf;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads MessagePack values from an untrusted buffer. Invalid input causes a {@link CodecException}. An unpacker is not
 * thread-safe, and must not be used again after it has thrown.
 *
 * <p>Lengths and counts are checked against the remaining bytes before any memory is allocated. By default, a codec can
 * {@linkplain #enter enter} {@value #MAX_DEPTH} nested arrays and maps, as it can in a {@link Packer}. A value that is
 * skipped may be {@value #MAX_ENCODED_DEPTH} levels deep, because codecs don't enter every level that they write.
 *
 * <p>A buffer without a backing array is copied when the unpacker is created, so use one unpacker for all values in a
 * buffer. The buffer's indexes don't change; {@link #offset} returns the number of bytes consumed. Do not release or
 * modify the buffer while it is being read.
 *
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public final class Unpacker extends BoundedInput {
    /** The default nesting limit for arrays and maps. */
    public static final int MAX_DEPTH = 32;

    /**
     * The nesting limit for bytes that are read without their codecs. It exceeds the depth of everything that Casty
     * writes: {@link #MAX_DEPTH} entered levels, as many from an application's codec that enters none, and the few that
     * no codec enters, which are those of a ref, a record without components, a behavior and a journal entry. For use by
     * the runtime.
     *
     * @hidden
     */
    public static final int MAX_ENCODED_DEPTH = 2 * MAX_DEPTH + 16;

    /** The key of the entry that precedes a required component. */
    static final String REQUIRED = "!";

    private final int maxEncodedDepth;
    private final Surroundings surroundings;
    private int maxDepth;
    private int depth;
    private boolean hasRefs;
    private @Nullable UnaryOperator<Object> nested;

    /** The last key, and the offset of its value. */
    private String key = "";

    private int keyEnd = -1;

    /** The offset of the key that follows the last {@link #REQUIRED} entry, and whether the last key is that one. */
    private int requiredAt = -1;

    private boolean isKeyRequired;

    /** Whether a zero or false in the last required component differs from a missing value. */
    private boolean zeroCounts;

    private @Nullable String ignored;
    private boolean ignoresRequired;

    /** Creates an unpacker for the buffer's readable bytes, with a nesting limit of {@link #MAX_DEPTH}. */
    public Unpacker(ByteBuf in) {
        this(in, Surroundings.NONE);
    }

    /** Like {@link #Unpacker(ByteBuf)}, with the context of an actor system, which is required to deserialize refs. */
    public Unpacker(ByteBuf in, Surroundings surroundings) {
        this(in, MAX_DEPTH, MAX_ENCODED_DEPTH, surroundings);
    }

    /** Creates an unpacker for the buffer's readable bytes that reads and skips at most {@code maxDepth} levels. */
    public Unpacker(ByteBuf in, int maxDepth) {
        this(in, maxDepth, maxDepth, Surroundings.NONE);
    }

    private Unpacker(ByteBuf in, int maxDepth, int maxEncodedDepth, Surroundings surroundings) {
        super(in);
        this.maxDepth = maxDepth;
        this.maxEncodedDepth = maxEncodedDepth;
        this.surroundings = surroundings;
    }

    /**
     * Returns the context in which refs are resolved. Only the codecs of refs should call this method, because it also
     * disables the check for duplicate set elements and map keys.
     */
    public Surroundings surroundings() {
        hasRefs = true;
        return surroundings;
    }

    /**
     * Returns whether any ref has been read. Refs to a stopped actor and to its successor at the same path are unequal
     * but have the same encoding, so a set or map of refs can legitimately contain duplicates.
     */
    boolean hasRefs() {
        return hasRefs;
    }

    /**
     * Reads a top-level value, such as a message or a state. An exception from the codec, or from a constructor that it
     * calls, is wrapped in a {@link CodecException}.
     */
    public <T> T unpack(Codec<T> codec) {
        try {
            return codec.read(this);
        } catch (RuntimeException e) {
            throw refused(e);
        }
    }

    /**
     * Replaces each collection or map inside the top-level value by an equal one of the same class or a subclass, and
     * returns this unpacker. For use by the runtime.
     *
     * @hidden
     */
    public Unpacker replacingNested(UnaryOperator<Object> replacement) {
        nested = replacement;
        return this;
    }

    @SuppressWarnings("unchecked") // the replacement has the collection's class or a subclass
    <C> C afterCollection(C collection) {
        return nested == null || depth == 0 ? collection : (C) nested.apply(collection);
    }

    /** Wraps an exception from a codec or constructor, unless it already is a {@link CodecException}. */
    CodecException refused(RuntimeException thrown) {
        return thrown instanceof CodecException known
                ? known
                : failure("the deserialized value was rejected: " + thrown, thrown);
    }

    /** Reads a value with the given codec, or returns null if the next value is nil. */
    public <T> @Nullable T unpackNullable(Codec<T> codec) {
        return tryNil() ? null : codec.read(this);
    }

    /**
     * Increments the nesting depth. Call it before reading the contents of an array or a map.
     *
     * @throws CodecException if the nesting limit is exceeded
     */
    public void enter() {
        enter(maxDepth);
    }

    /** Like {@link #enter()}, for a level that the writer may not have entered. */
    void enterEncoded() {
        enter(maxEncodedDepth);
    }

    private void enter(int limit) {
        if (++depth > limit) {
            throw failure("expected at most " + limit + " nested arrays and maps, found more");
        }
    }

    /**
     * Declares that the caller enters every array and map, because it doesn't know which of them the writer has entered,
     * and returns this unpacker. For use by the runtime.
     *
     * @hidden
     */
    public Unpacker enteringEveryLevel() {
        maxDepth = maxEncodedDepth;
        return this;
    }

    /** Reads a value with an application's codec, which may enter levels that it didn't enter when it wrote them. */
    <T> T unpackCustom(Codec<T> codec) {
        int outerDepth = depth;
        int outerLimit = maxDepth;
        T value = codec.read(enteringEveryLevel());
        depth = outerDepth;
        maxDepth = outerLimit;
        return value;
    }

    /** Decrements the nesting depth. Call it after reading the contents of an array or a map. */
    public void leave() {
        depth--;
    }

    /** Returns the type of the next value without consuming it. */
    public ValueType nextType() {
        int format = nextFormat();
        var type = Format.type(format);
        if (type == null) {
            throw failure("expected a value, found " + Format.name(format));
        }
        return type;
    }

    /** Consumes the next value if it is nil, and returns whether it was. */
    public boolean tryNil() {
        if (nextFormat() != Format.NIL) {
            return false;
        }
        position++;
        return true;
    }

    /** Reads a boolean. */
    public boolean unpackBoolean() {
        int format = readFormat();
        if (format != Format.TRUE && format != Format.FALSE) {
            throw unexpected("a boolean", format);
        }
        return format == Format.TRUE;
    }

    /** Reads an integer in any format, and throws if it doesn't fit in a {@code byte}. */
    public byte unpackByte() {
        return (byte) unpackInteger(Byte.MIN_VALUE, Byte.MAX_VALUE, "a byte");
    }

    /** Reads an integer in any format, and throws if it doesn't fit in a {@code short}. */
    public short unpackShort() {
        return (short) unpackInteger(Short.MIN_VALUE, Short.MAX_VALUE, "a short");
    }

    /** Reads an integer in any format, and throws if it doesn't fit in a {@code char}. */
    public char unpackChar() {
        return (char) unpackInteger(Character.MIN_VALUE, Character.MAX_VALUE, "a char");
    }

    /** Reads an integer in any format, and throws if it doesn't fit in an {@code int}. */
    public int unpackInt() {
        return (int) unpackInteger(Integer.MIN_VALUE, Integer.MAX_VALUE, "an int");
    }

    /** Reads an integer in any format, and throws if it doesn't fit in a {@code long}. */
    public long unpackLong() {
        return integer(readFormat(), "an integer");
    }

    private long unpackInteger(long min, long max, String type) {
        int at = offset();
        long value = integer(readFormat(), "an integer");
        if (value < min || value > max) {
            throw failure(value + " does not fit " + type, at);
        }
        return value;
    }

    private long integer(int format, String expected) {
        if (Format.isFixint(format)) {
            return (byte) format;
        }
        return switch (format) {
            case Format.UINT8 -> readByte() & 0xff;
            case Format.UINT16 -> readShort() & 0xffff;
            case Format.UINT32 -> readInt() & MAX_UINT32;
            case Format.UINT64 -> unsigned(readLong());
            case Format.INT8 -> readByte();
            case Format.INT16 -> readShort();
            case Format.INT32 -> readInt();
            case Format.INT64 -> readLong();
            default -> throw unexpected(expected, format);
        };
    }

    private long unsigned(long value) {
        if (value < 0) {
            throw failure(Long.toUnsignedString(value) + " does not fit a long", offset() - 1 - Long.BYTES);
        }
        return value;
    }

    /** Reads a float. Also accepts a double or an integer that can be converted without loss. */
    public float unpackFloat() {
        int at = offset();
        int format = readFormat();
        if (format == Format.FLOAT32) {
            return Float.intBitsToFloat(readInt());
        }
        if (format == Format.FLOAT64) {
            double value = Double.longBitsToDouble(readLong());
            if (Double.compare((float) value, value) != 0) {
                throw failure(value + " is not exactly a float", at);
            }
            return (float) value;
        }
        long value = integer(format, "a number");
        if (!isExact((float) value, value)) {
            throw failure(value + " is not exactly a float", at);
        }
        return value;
    }

    /** Reads a double. Also accepts a float, or an integer that can be converted without loss. */
    public double unpackDouble() {
        int at = offset();
        int format = readFormat();
        if (format == Format.FLOAT64) {
            return Double.longBitsToDouble(readLong());
        }
        if (format == Format.FLOAT32) {
            return Float.intBitsToFloat(readInt());
        }
        long value = integer(format, "a number");
        if (!isExact((double) value, value)) {
            throw failure(value + " is not exactly a double", at);
        }
        return value;
    }

    /** {@code Long.MAX_VALUE} is a special case: it rounds up to 2^63, which the cast clamps back to the same long. */
    private static boolean isExact(double converted, long value) {
        return (long) converted == value && value != Long.MAX_VALUE;
    }

    /** Reads a string. */
    public String unpackString() {
        int at = offset();
        int length = stringLength(readFormat());
        if (length == 0) {
            return "";
        }
        String value = Utf8.get(bytes, position, length);
        if (value == null) {
            throw failure("expected a string in UTF-8, found other bytes", at);
        }
        position += length;
        return value;
    }

    /** Reads the key of a map entry, which must be a string. */
    public String unpackKey() {
        isKeyRequired = offset() == requiredAt;
        key = unpackString();
        keyEnd = offset();
        return key;
    }

    /** Consumes the next value if it is this key, and returns whether it was. */
    public boolean tryKey(Key key) {
        var encoded = (EncodedKey) key;
        if (!encoded.isAt(bytes, position, end)) {
            return false;
        }
        position += encoded.size();
        return true;
    }

    private int stringLength(int format) {
        if (Format.isFixstr(format)) {
            return length(format & Format.MAX_FIXSTR);
        }
        return switch (format) {
            case Format.STR8 -> length(readSize(1));
            case Format.STR16 -> length(readSize(2));
            case Format.STR32 -> length(readSize(4));
            default -> throw unexpected("a string", format);
        };
    }

    /** Reads binary data. */
    public byte[] unpackBinary() {
        return readBytes(unpackBinaryHeader());
    }

    /** Reads the header of binary data and returns its length, after checking that this many bytes remain. */
    int unpackBinaryHeader() {
        int format = readFormat();
        return switch (format) {
            case Format.BIN8 -> length(readSize(1));
            case Format.BIN16 -> length(readSize(2));
            case Format.BIN32 -> length(readSize(4));
            default -> throw unexpected("binary data", format);
        };
    }

    /** Reads an array header and returns the number of elements. At least that many bytes are guaranteed to remain. */
    public int unpackArrayHeader() {
        int format = readFormat();
        if (Format.isFixarray(format)) {
            return count(format & Format.MAX_FIXCOUNT, 1);
        }
        return switch (format) {
            case Format.ARRAY16 -> count(readSize(2), 1);
            case Format.ARRAY32 -> count(readSize(4), 1);
            default -> throw unexpected("an array", format);
        };
    }

    /**
     * Reads a map header and returns the number of entries. At least twice that many bytes are guaranteed to remain.
     */
    public int unpackMapHeader() {
        int format = readFormat();
        if (Format.isFixmap(format)) {
            return count(format & Format.MAX_FIXCOUNT, 2);
        }
        return switch (format) {
            case Format.MAP16 -> count(readSize(2), 2);
            case Format.MAP32 -> count(readSize(4), 2);
            default -> throw unexpected("a map", format);
        };
    }

    /** Returns whether the next value is an array or map that is marked as sorted. See {@link Order}. */
    boolean isMarked() {
        int format = nextFormat();
        if (format != Format.ARRAY32 && format != Format.MAP32) {
            return false;
        }
        need(1 + Integer.BYTES);
        if (bytes[position + 1] == 0 && bytes[position + 2] == 0) {
            return true;
        }
        int key = position + 1 + Integer.BYTES;
        need(1 + Integer.BYTES + 1 + Short.BYTES);
        int keyFormat = bytes[key] & 0xff;
        return bytes[key + 1] == 0
                && ((keyFormat == Format.STR32 && bytes[key + 2] == 0)
                        || (keyFormat == Format.ARRAY16 && bytes[key + 2] == 2));
    }

    /**
     * Reads the header of a single-entry map from a type name to a value of that type. The caller reads the name next.
     *
     * @param expected a description of the value, for the error message
     */
    public void unpackSingleEntry(String expected) {
        int at = offset();
        int count = unpackMapHeader();
        if (count != 1) {
            throw failure(
                    "expected " + expected + ", a map from its type to its value, found a map of " + count + " entries",
                    at);
        }
    }

    /** Creates the exception for an unknown type name, which a newer version of the application may have written. */
    public CodecException unknownType(String expected, String name, String known) {
        return failure("expected " + expected + ", one of " + known + ", found '" + cut(name) + "'");
    }

    /** Reads an array header, checks the number of elements, and enters the array. */
    void enterArray(int expected) {
        int at = offset();
        int count = unpackArrayHeader();
        if (count != expected) {
            throw failure("expected an array of " + expected + " values, found one of " + count, at);
        }
        enter();
    }

    boolean isInteger() {
        return Format.isInteger(nextFormat());
    }

    boolean isBinary() {
        return Format.type(nextFormat()) == ValueType.BINARY;
    }

    /** Skips the next value, including any nested values. */
    public void skip() {
        boolean isComponent = offset() == keyEnd;
        int first = position < end ? bytes[position] & 0xff : 0;
        ValueSkipper.skip(this);
        if (isComponent && key.equals(REQUIRED)) {
            requiredAt = offset();
            zeroCounts = first != Format.NIL;
        } else if (isComponent && hasValue(first) && !ignoresRequired) {
            ignored = key;
            ignoresRequired = isKeyRequired;
        }
    }

    private boolean hasValue(int firstByte) {
        boolean isZero = firstByte == 0 || firstByte == Format.FALSE;
        return firstByte != Format.NIL && (!isZero || (isKeyRequired && zeroCounts));
    }

    /** Returns the key of a map entry that was skipped although it had a value, or null if there is none. */
    public @Nullable String ignoredComponent() {
        return ignored;
    }

    /** Returns whether the sender has marked the {@link #ignoredComponent} as {@code @Required}. */
    public boolean ignoresRequired() {
        return ignoresRequired;
    }

    /** Returns the {@link #offset} at which the next value ends, without consuming it. */
    int endOfNext() {
        int before = position;
        ValueSkipper.skip(this);
        int behind = offset();
        position = before;
        return behind;
    }
}
