package dev.casty.cluster.routing;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.writeString;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.spec.ConstructorSignature;
import dev.casty.runtime.durable.spec.EncodedArguments;
import dev.casty.runtime.durable.spec.PlanCodec;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A serialized actor spec, as sent to the node that will host the actor. Thread-safe. */
public final class EncodedSpec {
    public static final int MAX_TYPE_BYTES = 4096;

    /** The number of array elements: the settings, followed by the arguments. */
    static final int PARTS = PlanCodec.PARTS + 1;
    /** The passivation timeout comes first. It is omitted if unset. */
    static final int PARTS_WITH_PASSIVATION = PARTS + 1;

    private final String type;
    private final boolean bound;
    private final @Nullable Supplier<byte[]> encoder;
    /** Null until the encoder has run. */
    private volatile byte @Nullable [] bytes;

    public EncodedSpec(String type, byte[] bytes, boolean bound) {
        this.type = type;
        this.bytes = bytes;
        this.bound = bound;
        encoder = null;
    }

    /** Creates the spec of a durable actor, which is serialized only if its bytes are needed. */
    EncodedSpec(String type, Supplier<byte[]> encoder) {
        this.type = type;
        this.encoder = encoder;
        bound = true;
    }

    /** Returns the stable name of the actor's class. */
    public String type() {
        return type;
    }

    /** Returns the settings and constructor arguments. */
    public byte[] bytes() {
        var known = bytes;
        if (known == null) {
            known = Objects.requireNonNull(encoder, "encoder").get();
            bytes = known;
        }
        return known;
    }

    /** Returns whether the actor never leaves its node, because it is pinned or its state is in that node's journal. */
    public boolean bound() {
        return bound;
    }

    /** Serializes a single spec; see {@link SpecEncoder#encode}. */
    public static EncodedSpec of(ActorSpec<?> spec, Addresses addresses, int maxBytes) {
        return new SpecEncoder(addresses, maxBytes).encode(spec);
    }

    /** Returns whether the actor must run on the node that spawns it. */
    public static boolean isPinned(@Nullable ActorSpec<?> spec) {
        return spec != null && spec.scope() instanceof ClusterScope scope && scope.isPinned();
    }

    /** Returns the other spec, which inherits this spec's binding to its node. */
    public EncodedSpec replacedBy(EncodedSpec other) {
        return new EncodedSpec(other.type, other.bytes(), bound || other.bound);
    }

    /** Returns the spec to keep for an actor that has stopped permanently, when only its class matters. */
    public EncodedSpec withoutArguments() {
        return new EncodedSpec(type, new byte[0], bound);
    }

    public void write(ByteBuf out) {
        writeString(out, type);
        out.writeBoolean(bound);
        PayloadCodec.writeBytes(out, bytes());
    }

    public static EncodedSpec read(ByteBuf in) {
        var type = readString(in, MAX_TYPE_BYTES);
        boolean bound = readByte(in) != 0;
        return new EncodedSpec(type, PayloadCodec.readBytes(in, in.readableBytes()), bound);
    }

    /** Returns the idle time after which the actor is passivated, or zero for never. */
    public Duration passivateAfter(Addresses addresses) {
        return readPassivation(new Unpacker(Unpooled.wrappedBuffer(bytes()), addresses));
    }

    private static Duration readPassivation(Unpacker in) {
        int parts = in.unpackArrayHeader();
        if (parts == PARTS_WITH_PASSIVATION) {
            return PlanCodec.readDuration(in);
        }
        PlanCodec.requireParts(parts, PARTS, "a spec");
        return Duration.ZERO;
    }

    /** Deserializes the spec. */
    public ActorSpec<?> spec(ActorType<?, ?> actorType, Addresses addresses) {
        return read(actorType, new Unpacker(Unpooled.wrappedBuffer(bytes()), addresses), addresses);
    }

    public boolean hasArguments() {
        return bytes().length > 0
                && !ConstructorSignature.parse(arguments().signature())
                        .parameters()
                        .isEmpty();
    }

    /** Returns the serialized constructor arguments. */
    EncodedArguments arguments() {
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes()));
        // The arguments are the last part.
        for (int left = in.unpackArrayHeader(); left > 1; left--) {
            in.skip();
        }
        return new EncodedArguments(Arrays.copyOfRange(bytes(), in.offset(), bytes().length));
    }

    private <A> ActorSpec<?> read(ActorType<A, ?> actorType, Unpacker in, Addresses addresses) {
        readPassivation(in);
        var plan = PlanCodec.read(in, actorType);
        ArgumentTypes.requireReadable(
                actorType, Unpooled.wrappedBuffer(bytes(), in.offset(), bytes().length - in.offset()));
        var arguments = new Unpacker(Unpooled.wrappedBuffer(arguments().adaptTo(actorType)), addresses);
        return ActorSpec.of(
                        actorType,
                        actorType.factory(arguments),
                        out -> out.buffer().writeBytes(bytes()))
                .mailbox(plan.mailbox())
                .stashCapacity(plan.stashCapacity())
                .durable(plan.durable())
                .supervision(plan.supervision());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EncodedSpec that
                && type.equals(that.type)
                && bound == that.bound
                && Arrays.equals(bytes(), that.bytes());
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, bound, Arrays.hashCode(bytes()));
    }

    @Override
    public String toString() {
        return "encoded spec of " + type;
    }
}
