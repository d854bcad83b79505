package dev.casty.runtime.durable.raw;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.ByteBuf;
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
 * A MessagePack value as a tree, which is written back byte for byte.
 *
 * @param head the header of an array or map, whose length can mark a sorted collection, or else the whole value
 * @param children the elements of an array, or the alternating keys and values of a map
 */
@SuppressWarnings("ArrayRecordComponent") // compared through toBuffer()
record RawValue(ValueType type, byte[] head, List<RawValue> children) {
    static final RawValue NIL = of(Packer::packNil);

    /** Throws a {@link dev.casty.codec.CodecException} if the bytes don't start with a value. */
    static RawValue parse(byte[] bytes) {
        return read(reader(bytes), bytes);
    }

    private static RawValue read(Unpacker in, byte[] bytes) {
        int start = in.offset();
        var type = in.nextType();
        if (type != ValueType.ARRAY && type != ValueType.MAP) {
            in.skip();
            return new RawValue(type, Arrays.copyOfRange(bytes, start, in.offset()), List.of());
        }
        int count = type == ValueType.ARRAY ? in.unpackArrayHeader() : 2 * in.unpackMapHeader();
        var head = Arrays.copyOfRange(bytes, start, in.offset());
        var children = new ArrayList<RawValue>();
        in.enter();
        for (int i = 0; i < count; i++) {
            children.add(read(in, bytes));
        }
        in.leave();
        return new RawValue(type, head, children);
    }

    static RawValue of(Consumer<Packer> writer) {
        return parse(encode(writer));
    }

    /** Returns a record or a value of a sealed type. */
    static RawValue ofParts(Map<String, RawValue> parts) {
        var children = new ArrayList<RawValue>();
        parts.forEach((name, value) -> children.addAll(List.of(of(out -> out.packString(name)), value)));
        return new RawValue(ValueType.MAP, encode(out -> out.packMapHeader(parts.size())), children);
    }

    /** Returns the components of a record, or the only entry of a sealed type's value, in a new map. */
    Map<String, RawValue> parts() {
        var parts = new LinkedHashMap<String, RawValue>();
        for (int i = 0; i < children.size(); i += 2) {
            parts.put(reader(children.get(i).head).unpackString(), children.get(i + 1));
        }
        return parts;
    }

    /** Returns this array or map with as many other children. */
    RawValue with(List<RawValue> others) {
        return new RawValue(type, head, others);
    }

    /** Whether this is false, or a number whose bits are all zero. */
    boolean isZero() {
        return switch (type) {
            case BOOLEAN -> !reader(head).unpackBoolean();
            case INTEGER -> head.length == 1 && head[0] == 0;
            case FLOAT, DOUBLE -> Double.doubleToRawLongBits(reader(head).unpackDouble()) == 0;
            default -> false;
        };
    }

    byte[] toBytes() {
        return encode(out -> writeTo(out.buffer()));
    }

    /** Returns the bytes in a form that can be compared and hashed. */
    ByteBuffer toBuffer() {
        return ByteBuffer.wrap(toBytes());
    }

    private void writeTo(ByteBuf out) {
        out.writeBytes(head);
        children.forEach(each -> each.writeTo(out));
    }

    private static byte[] encode(Consumer<Packer> writer) {
        var out = Unpooled.buffer(Long.BYTES);
        writer.accept(new Packer(out));
        return ByteBufUtil.getBytes(out);
    }

    private static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }
}
