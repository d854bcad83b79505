package dev.casty.cluster.wire;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads and writes the basic values of the wire protocol: varints, strings and peers. All reads are bounds-checked. */
public final class Primitives {
    private static final int MAX_VARINT_BYTES = 10;
    private static final int SEVEN_BITS = 0x7f;
    private static final int MORE = 0x80;
    private static final int MAX_INITIAL_CAPACITY = 1024;

    private Primitives() {}

    /** Writes a non-negative number as a varint, seven bits per byte. */
    public static void writeVarint(ByteBuf out, long number) {
        long left = number;
        while (left > SEVEN_BITS) {
            out.writeByte((int) (left & SEVEN_BITS) | MORE);
            left >>>= 7;
        }
        out.writeByte((int) left);
    }

    public static long readVarint(ByteBuf in) {
        long number = 0;
        for (int at = 0; at < MAX_VARINT_BYTES && in.isReadable(); at++) {
            int next = in.readByte();
            number |= (long) (next & SEVEN_BITS) << (7 * at);
            if (next >= 0) {
                if (number < 0) {
                    break;
                }
                return number;
            }
        }
        throw new MalformedException("expected a number of up to 63 bits");
    }

    public static int readVarint(ByteBuf in, int max) {
        long number = readVarint(in);
        if (number > max) {
            throw new MalformedException("expected a number up to " + max + ", found " + number);
        }
        return (int) number;
    }

    public static void writeString(ByteBuf out, String text) {
        int bytes = ByteBufUtil.utf8Bytes(text);
        writeVarint(out, bytes);
        ByteBufUtil.reserveAndWriteUtf8(out, text, bytes);
    }

    public static String readString(ByteBuf in, int max) {
        int length = readVarint(in, max);
        if (length > in.readableBytes()) {
            throw new MalformedException("expected a string of " + length + " bytes, found " + in.readableBytes());
        }
        return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
    }

    public static long readLong(ByteBuf in) {
        if (in.readableBytes() < Long.BYTES) {
            throw new MalformedException("expected 8 bytes, found " + in.readableBytes());
        }
        return in.readLong();
    }

    /** Writes a count of one byte, followed by the numbers. */
    public static void writeLongs(ByteBuf out, List<Long> numbers) {
        out.writeByte(numbers.size());
        numbers.forEach(out::writeLong);
    }

    public static int readByte(ByteBuf in) {
        if (!in.isReadable()) {
            throw new MalformedException("expected a byte, found the end of the input");
        }
        return in.readUnsignedByte();
    }

    /** Reads this many elements. The list grows as they are read, because the count may be corrupt. */
    public static <T> List<T> readList(ByteBuf in, int count, Function<ByteBuf, T> element) {
        var list = new ArrayList<T>(Math.min(count, MAX_INITIAL_CAPACITY));
        for (int i = 0; i < count; i++) {
            list.add(element.apply(in));
        }
        return list;
    }

    public static void writePeer(ByteBuf out, Peer peer) {
        writeString(out, peer.address().host());
        out.writeShort(peer.address().port());
        out.writeLong(peer.uid());
    }

    public static Peer readPeer(ByteBuf in) {
        var host = readString(in, NodeAddress.MAX_HOST_BYTES);
        if (host.isBlank() || in.readableBytes() < Short.BYTES + Long.BYTES) {
            throw new MalformedException("expected a node's host, port and uid");
        }
        return new Peer(new NodeAddress(host, in.readUnsignedShort()), in.readLong());
    }
}
