package dev.casty.runtime.durable.spec;

import dev.casty.ActorSpec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import dev.casty.spi.Arguments;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Arrays;

/**
 * Serializes an actor's spec (class, settings and constructor arguments) for storage with its state, so that the
 * runtime can reactivate the actor without the application.
 */
public final class StoredSpec {
    /** The class, the passivation timeout, the argument types and the arguments, plus the settings. */
    public static final int PARTS = 4 + PlanCodec.PARTS;

    private StoredSpec() {}

    /**
     * Serializes a spec.
     *
     * @param idleNanos the passivation timeout, or 0 for none
     * @throws CodecException if an argument is not serializable; the message names it
     */
    public static byte[] write(ActorPlan plan, Arguments arguments, long idleNanos, Surroundings surroundings) {
        var written = Unpooled.buffer();
        arguments.write(new Packer(written, surroundings));
        var constructor = Arguments.begin(new Unpacker(written.duplicate(), surroundings));
        var out = Unpooled.buffer();
        var packer = new Packer(out, surroundings);
        packer.packArrayHeader(PARTS);
        packer.packString(plan.type().stableName());
        PlanCodec.write(packer, plan);
        packer.packLong(idleNanos);
        packer.packString(plan.type().argumentSignature(constructor));
        out.writeBytes(written);
        return ByteBufUtil.getBytes(out);
    }

    /**
     * Deserializes a spec.
     *
     * @throws CodecException if the application has no such class, or no constructor for the stored arguments
     */
    public static ActorSpec<?> read(byte[] spec, TypeIndex types, Surroundings surroundings) {
        var in = new Unpacker(Unpooled.wrappedBuffer(spec), surroundings);
        PlanCodec.requireParts(in.unpackArrayHeader(), PARTS, "a spec");
        return read(types.require(in.unpackString()), in, spec, surroundings);
    }

    private static <A> ActorSpec<?> read(ActorType<A, ?> type, Unpacker in, byte[] bytes, Surroundings surroundings) {
        var plan = PlanCodec.read(in, type);
        long idleNanos = in.unpackLong();
        var signature = in.unpackString();
        int start = in.offset();
        var constructor = Arguments.begin(in);
        Signatures.requireReadable(signature, type.argumentSignature(constructor));
        // An earlier version of the application may have written the arguments for a different constructor.
        var written = new EncodedArguments(Arrays.copyOfRange(bytes, start, bytes.length));
        var arguments = Unpooled.wrappedBuffer(written.adaptTo(type));
        var spec = ActorSpec.of(
                        type,
                        type.factory(new Unpacker(arguments.duplicate(), surroundings)),
                        out -> out.buffer().writeBytes(arguments.duplicate()))
                .mailbox(plan.mailbox())
                .stashCapacity(plan.stashCapacity())
                .durable(plan.durable())
                .supervision(plan.supervision());
        return idleNanos == 0 ? spec : spec.passivateAfter(Duration.ofNanos(idleNanos));
    }
}
