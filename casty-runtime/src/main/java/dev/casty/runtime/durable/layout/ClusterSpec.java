package dev.casty.runtime.durable.layout;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.spec.PlanCodec;
import dev.casty.runtime.durable.spec.StoredSpec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * An actor's spec as a cluster stores it. A {@link StoredSpec} holds the same data in a different order, so either can
 * be converted to the other without the actor's class.
 *
 * @param type the stable name of the actor's class
 * @param bytes the settings and constructor arguments; empty if only the class is known
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ClusterSpec(String type, byte[] bytes) {
    /** The settings and the arguments. A passivation timeout, if there is one, is an additional first part. */
    private static final int PARTS = PlanCodec.PARTS + 1;

    private static final int SEVEN_BITS = 0x7f;
    private static final int MORE = 0x80;

    /** Converts a {@link StoredSpec}. */
    public static ClusterSpec of(byte[] storedSpec) {
        var in = new Unpacker(Unpooled.wrappedBuffer(storedSpec));
        PlanCodec.requireParts(in.unpackArrayHeader(), StoredSpec.PARTS, "a spec");
        var type = in.unpackString();
        var plan = readRaw(in, storedSpec, PlanCodec.PARTS);
        long idleNanos = in.unpackLong();
        var signature = in.unpackString();
        var arguments = readRaw(in, storedSpec, 1);

        var out = new Packer(Unpooled.buffer());
        if (idleNanos == 0) {
            out.packArrayHeader(PARTS);
        } else {
            out.packArrayHeader(PARTS + 1);
            PlanCodec.writeDuration(out, Duration.ofNanos(idleNanos));
        }
        out.buffer().writeBytes(plan).writeBytes(arguments);
        if (!signature.equals(Signatures.UNKNOWN)) {
            out.packString(signature);
        }
        return new ClusterSpec(type, ByteBufUtil.getBytes(out.buffer()));
    }

    boolean isComplete() {
        return bytes.length > 0;
    }

    /** Converts a complete spec to a {@link StoredSpec}. */
    public byte[] toStoredSpec() {
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        boolean passivates = in.unpackArrayHeader() > PARTS;
        long idleNanos = passivates ? PlanCodec.readDuration(in).toNanos() : 0;
        var plan = readRaw(in, bytes, PlanCodec.PARTS);
        var arguments = readRaw(in, bytes, 1);
        var signature = in.hasRemaining() ? in.unpackString() : Signatures.UNKNOWN;

        var out = new Packer(Unpooled.buffer());
        out.packArrayHeader(StoredSpec.PARTS);
        out.packString(type);
        out.buffer().writeBytes(plan);
        out.packLong(idleNanos);
        out.packString(signature);
        out.buffer().writeBytes(arguments);
        return ByteBufUtil.getBytes(out.buffer());
    }

    /** Consumes the given number of values, and returns their bytes. */
    private static byte[] readRaw(Unpacker in, byte[] bytes, int values) {
        int start = in.offset();
        for (int remaining = values; remaining > 0; remaining--) {
            in.skip();
        }
        return Arrays.copyOfRange(bytes, start, in.offset());
    }

    /** Writes the spec as the head of a snapshot. The flag between its two parts says that the actor is durable. */
    void write(ByteBuf out) {
        writeWithLength(out, type.getBytes(StandardCharsets.UTF_8));
        writeWithLength(out.writeBoolean(true), bytes);
    }

    static ClusterSpec read(ByteBuf in) {
        var type = new String(readWithLength(in), StandardCharsets.UTF_8);
        return new ClusterSpec(type, readWithLength(in.skipBytes(1)));
    }

    private static void writeWithLength(ByteBuf out, byte[] value) {
        int left = value.length;
        for (; left > SEVEN_BITS; left >>>= 7) {
            out.writeByte((left & SEVEN_BITS) | MORE);
        }
        out.writeByte(left).writeBytes(value);
    }

    private static byte[] readWithLength(ByteBuf in) {
        long length = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            int next = in.readByte();
            length |= (long) (next & SEVEN_BITS) << shift;
            if (next >= 0 && length <= in.readableBytes()) {
                return ByteBufUtil.getBytes(in.readSlice((int) length));
            }
        }
        throw new CodecException("the stored spec is longer than its entry");
    }
}
