package dev.casty.cluster.routing;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.host.PlanCodec;
import dev.casty.runtime.host.WrittenSpec;
import dev.casty.runtime.signature.Signatures;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Arrays;

/**
 * Converts a serialized spec between the standalone format ({@link WrittenSpec}) and the cluster format
 * ({@link EncodedSpec}). Both hold the same data in a different order, so the actor's class is not needed.
 */
public final class MadeAgain {
    private MadeAgain() {}

    public static EncodedSpec inCluster(byte[] written) {
        var in = new Unpacker(Unpooled.wrappedBuffer(written));
        PlanCodec.requireParts(in.unpackArrayHeader(), WrittenSpec.PARTS, "a spec");
        var type = in.unpackString();
        var plan = skipped(in, written, PlanCodec.PARTS);
        long idleNanos = in.unpackLong();
        var signature = in.unpackString();
        var arguments = skipped(in, written, 1);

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

    public static byte[] alone(EncodedSpec encoded) {
        var bytes = encoded.bytes();
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        boolean passivates = in.unpackArrayHeader() == EncodedSpec.PARTS_WITH_PASSIVATION;
        long idleNanos = passivates ? PlanCodec.readDuration(in).toNanos() : 0;
        var plan = skipped(in, bytes, PlanCodec.PARTS);
        var arguments = skipped(in, bytes, 1);
        var signature = in.hasRemaining() ? in.unpackString() : Signatures.UNKNOWN;

        var out = new Packer(Unpooled.buffer());
        out.packArrayHeader(WrittenSpec.PARTS);
        out.packString(encoded.type());
        out.buffer().writeBytes(plan);
        out.packLong(idleNanos);
        out.packString(signature);
        out.buffer().writeBytes(arguments);
        return ByteBufUtil.getBytes(out.buffer());
    }

    /** Consumes the given number of values, and returns their bytes. */
    private static byte[] skipped(Unpacker in, byte[] bytes, int values) {
        int start = in.offset();
        for (int left = values; left > 0; left--) {
            in.skip();
        }
        return Arrays.copyOfRange(bytes, start, in.offset());
    }
}
