package dev.casty.cluster.routing;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.signature.Signatures;
import dev.casty.runtime.spec.PlanCodec;
import dev.casty.runtime.spec.StoredSpec;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Arrays;

/**
 * Converts a serialized spec between the standalone format ({@link StoredSpec}) and the cluster format
 * ({@link EncodedSpec}). Both hold the same data in a different order, so the actor's class is not needed.
 */
public final class SpecConverter {
    private SpecConverter() {}

    public static EncodedSpec toCluster(byte[] written) {
        var in = new Unpacker(Unpooled.wrappedBuffer(written));
        PlanCodec.requireParts(in.unpackArrayHeader(), StoredSpec.PARTS, "a spec");
        var type = in.unpackString();
        var plan = readRaw(in, written, PlanCodec.PARTS);
        long idleNanos = in.unpackLong();
        var signature = in.unpackString();
        var arguments = readRaw(in, written, 1);

        var out = new Packer(Unpooled.buffer());
        if (idleNanos == 0) {
            out.packArrayHeader(EncodedSpec.PARTS);
        } else {
            out.packArrayHeader(EncodedSpec.PARTS_WITH_PASSIVATION);
            PlanCodec.writeDuration(out, Duration.ofNanos(idleNanos));
        }
        out.buffer().writeBytes(plan).writeBytes(arguments);
        if (!signature.equals(Signatures.UNKNOWN)) {
            out.packString(signature);
        }
        return new EncodedSpec(type, ByteBufUtil.getBytes(out.buffer()), true);
    }

    public static byte[] toStandalone(EncodedSpec encoded) {
        var bytes = encoded.bytes();
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        boolean passivates = in.unpackArrayHeader() == EncodedSpec.PARTS_WITH_PASSIVATION;
        long idleNanos = passivates ? PlanCodec.readDuration(in).toNanos() : 0;
        var plan = readRaw(in, bytes, PlanCodec.PARTS);
        var arguments = readRaw(in, bytes, 1);
        var signature = in.hasRemaining() ? in.unpackString() : Signatures.UNKNOWN;

        var out = new Packer(Unpooled.buffer());
        out.packArrayHeader(StoredSpec.PARTS);
        out.packString(encoded.type());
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
}
