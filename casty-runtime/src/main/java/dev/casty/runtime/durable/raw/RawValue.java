package dev.casty.runtime.durable.raw;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A MessagePack value in its encoded form. It is taken apart one level at a time, so a large value costs little more than its
 * bytes.
 */
@SuppressWarnings("ArrayRecordComponent") // compared through toBuffer()
record RawValue(ValueType type, byte[] bytes, int start, int length) {
    static final RawValue NIL = of(Packer::packNil);

    /** Throws a {@link dev.casty.codec.CodecException} if the bytes don't start with a value. */
    static RawValue parse(byte[] bytes) {
        return next(new Unpacker(Unpooled.wrappedBuffer(bytes)), bytes, 0);
    }

    private static RawValue next(Unpacker in, byte[] bytes, int base) {
        int start = in.offset();
        var type = in.nextType();
        in.skip();
        return new RawValue(type, bytes, base + start, in.offset() - start);
    }

    static RawValue of(Consumer<Packer> writer) {
        var out = Unpooled.buffer(Long.BYTES);
        writer.accept(new Packer(out));
        return parse(ByteBufUtil.getBytes(out));
    }

    /** Returns a record or a value of a sealed type. */
    static RawValue ofParts(Map<String, RawValue> parts) {
        return of(out -> {
            out.packMapHeader(parts.size());
            parts.forEach((name, value) -> {
                out.packString(name);
                value.writeTo(out);
            });
        });
    }

    /** Returns the elements of an array, or the alternating keys and values of a map, in a new list. */
    List<RawValue> children() {
        var in = reader();
        var children = new ArrayList<RawValue>();
        for (int left = readHeader(in); left > 0; left--) {
            children.add(next(in, bytes, start));
        }
        return children;
    }

    private int readHeader(Unpacker in) {
        return type == ValueType.ARRAY ? in.unpackArrayHeader() : type == ValueType.MAP ? 2 * in.unpackMapHeader() : 0;
    }

    /** Returns the components of a record, or the only entry of a sealed type's value, in a new map. */
    Map<String, RawValue> parts() {
        var in = reader();
        var parts = new LinkedHashMap<String, RawValue>();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            parts.put(in.unpackString(), next(in, bytes, start));
        }
        return parts;
    }

    /** Returns this array or map with as many other children. The header is kept, because it can mark a sorted collection. */
    RawValue with(List<RawValue> others) {
        var in = reader();
        readHeader(in);
        return of(out -> {
            out.buffer().writeBytes(bytes, start, in.offset());
            others.forEach(each -> each.writeTo(out));
        });
    }

    /** Whether this is false, or a number whose bits are all zero. */
    boolean isZero() {
        return switch (type) {
            case BOOLEAN -> !reader().unpackBoolean();
            case INTEGER -> length == 1 && bytes[start] == 0;
            case FLOAT, DOUBLE -> Double.doubleToRawLongBits(reader().unpackDouble()) == 0;
            default -> false;
        };
    }

    /** Whether this is null, zero, or a string, collection or map of length zero. */
    boolean isEmpty() {
        return switch (type) {
            case NIL -> true;
            case ARRAY, MAP -> readHeader(reader()) == 0;
            case STRING -> reader().unpackString().isEmpty();
            case BINARY -> reader().unpackBinary().length == 0;
            default -> isZero();
        };
    }

    byte[] toBytes() {
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    /** Returns the bytes in a form that can be compared and hashed. */
    ByteBuffer toBuffer() {
        return ByteBuffer.wrap(bytes, start, length);
    }

    void writeTo(Packer out) {
        out.buffer().writeBytes(bytes, start, length);
    }

    private Unpacker reader() {
        return new Unpacker(Unpooled.wrappedBuffer(bytes, start, length));
    }
}
