package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/** Reads and sets the mark of a sorted collection in its encoding. {@code dev.casty.codec.Order} has the format. */
public final class OrderMarks {
    private static final int LONG_HEADER = 1 + Integer.BYTES;
    private static final int MAX_SHORT_COUNT = 0xffff;
    private static final int STR8 = 0xd9;
    private static final int STR16 = 0xda;
    private static final int STR32 = 0xdb;
    private static final int ARRAY16 = 0xdc;
    private static final int ARRAY32 = 0xdd;
    private static final int MAP32 = 0xdf;
    private static final int DECIMAL = 0x92;

    private OrderMarks() {}

    /** Whether the value at an offset is a marked collection. */
    public static boolean isAt(byte[] bytes, int offset) {
        int key = offset + LONG_HEADER;
        if (key > bytes.length || ((bytes[offset] & 0xff) != ARRAY32 && (bytes[offset] & 0xff) != MAP32)) {
            return false;
        }
        return hasHeader(bytes, offset, bytes[offset] & 0xff, 0)
                || hasHeader(bytes, key, STR32, 0)
                || hasHeader(bytes, key, ARRAY16, 2);
    }

    private static boolean hasHeader(byte[] bytes, int at, int format, int firstShort) {
        return at + 2 < bytes.length
                && (bytes[at] & 0xff) == format
                && bytes[at + 1] == 0
                && bytes[at + 2] == firstShort;
    }

    /** Returns a collection whose first key has the same bytes as in an edit. */
    public static byte[] withPlainKeys(byte[] collection) {
        var in = reader(collection);
        if (!isAt(collection, 0) || unpackCount(in) <= MAX_SHORT_COUNT) {
            return collection;
        }
        var out = Unpooled.buffer(collection.length).writeBytes(collection, 0, LONG_HEADER);
        if (in.nextType() == ValueType.ARRAY) {
            new Packer(out).packArrayHeader(in.unpackArrayHeader());
        } else {
            new Packer(out).packString(in.unpackString());
        }
        return ByteBufUtil.getBytes(out.writeBytes(collection, in.offset(), collection.length - in.offset()));
    }

    /** Returns a collection with the mark, unless it is large and its first key is neither a decimal nor a short string. */
    public static byte[] marked(byte[] collection) {
        var in = reader(collection);
        int format = in.nextType() == ValueType.MAP ? MAP32 : ARRAY32;
        int count = unpackCount(in);
        var out = Unpooled.buffer(collection.length).writeByte(format).writeInt(count);
        int rest = in.offset();
        if (count > MAX_SHORT_COUNT && (collection[rest] & 0xff) == DECIMAL) {
            out.writeByte(ARRAY16).writeShort(2);
            rest++;
        } else if (count > MAX_SHORT_COUNT && in.nextType() == ValueType.STRING) {
            rest += stringHeaderBytes(collection[rest] & 0xff);
            in.skip();
            out.writeByte(STR32).writeInt(in.offset() - rest);
        }
        return ByteBufUtil.getBytes(out.writeBytes(collection, rest, collection.length - rest));
    }

    private static int stringHeaderBytes(int format) {
        return switch (format) {
            case STR32 -> 1 + Integer.BYTES;
            case STR16 -> 1 + Short.BYTES;
            case STR8 -> 1 + Byte.BYTES;
            default -> 1;
        };
    }

    private static int unpackCount(Unpacker in) {
        return in.nextType() == ValueType.MAP ? in.unpackMapHeader() : in.unpackArrayHeader();
    }

    private static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }
}
