package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.spec.PlanCodec;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serializes specs. The actors of a class usually differ only in their arguments, so it keeps each class's latest
 * settings in encoded form. Thread-safe.
 */
final class SpecEncoder {
    private static final int ARGUMENT_BYTES = 64;

    private final Addresses addresses;
    private final int maxBytes;
    private final Map<ActorType<?, ?>, Settings> latest = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Settings(ActorPlan plan, Duration idle, byte[] bytes) {}

    SpecEncoder(Addresses addresses, int maxBytes) {
        this.addresses = addresses;
        this.maxBytes = maxBytes;
    }

    /**
     * Serializes a spec.
     *
     * @throws CodecException if its arguments are not serializable, or are too large for a message
     */
    EncodedSpec encode(ActorSpec<?> spec) {
        var settings = settingsOf(spec);
        var out = Unpooled.buffer(settings.length + ARGUMENT_BYTES).writeBytes(settings);
        spec.arguments().write(new Packer(out, addresses));
        ArgumentTypes.write(spec.type(), out, settings.length);
        if (out.readableBytes() > maxBytes) {
            throw new CodecException("its arguments take " + out.readableBytes() + " bytes, but the limit is "
                    + maxBytes + ". Pass less data to the constructor, or raise maxMessageBytes on all nodes");
        }
        boolean isBound = spec.durable() || EncodedSpec.isPinned(spec);
        return new EncodedSpec(spec.type().stableName(), ByteBufUtil.getBytes(out), isBound);
    }

    private byte[] settingsOf(ActorSpec<?> spec) {
        var idle = spec.scope() instanceof ClusterScope scope
                ? scope.passivateAfter().or(spec::passivateAfter).orElse(Duration.ZERO)
                : Duration.ZERO;
        var known = latest.get(spec.type());
        if (known == null || known.plan() != spec.plan() || !known.idle().equals(idle)) {
            known = new Settings(spec.plan(), idle, encode(spec.plan(), idle));
            latest.put(spec.type(), known);
        }
        return known.bytes();
    }

    private static byte[] encode(ActorPlan plan, Duration idle) {
        var out = new Packer(Unpooled.buffer());
        if (idle.isZero()) {
            out.packArrayHeader(EncodedSpec.PARTS);
        } else {
            out.packArrayHeader(EncodedSpec.PARTS_WITH_PASSIVATION);
            PlanCodec.writeDuration(out, idle);
        }
        PlanCodec.write(out, plan);
        return ByteBufUtil.getBytes(out.buffer());
    }
}
