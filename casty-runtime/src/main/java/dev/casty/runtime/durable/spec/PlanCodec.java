package dev.casty.runtime.durable.spec;

import dev.casty.Mailbox;
import dev.casty.Supervision;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.annotation.SupervisionStrategy;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import java.time.Duration;

/**
 * Encodes and decodes an actor's settings (mailbox, stash, durability and supervision), so that it can be created on
 * another node or in a later run. The encoding is a sequence of {@value #PARTS} values.
 */
public final class PlanCodec {
    public static final int PARTS = 4;

    private static final int SUPERVISION_PARTS = 8;

    private PlanCodec() {}

    public static void write(Packer out, ActorPlan plan) {
        writeMailbox(out, plan.mailbox());
        out.packInt(plan.stashCapacity());
        out.packBoolean(plan.durable());
        writeSupervision(out, plan.supervision());
    }

    public static ActorPlan read(Unpacker in, ActorType<?, ?> type) {
        var mailbox = readMailbox(in);
        int stashCapacity = in.unpackInt();
        boolean isDurable = in.unpackBoolean();
        return new ActorPlan(type, readSupervision(in), mailbox, stashCapacity, isDurable);
    }

    private static void writeMailbox(Packer out, Mailbox mailbox) {
        if (mailbox instanceof Mailbox.Bounded(int capacity, var whenFull)) {
            out.packArrayHeader(2);
            out.packInt(capacity);
            out.packString(whenFull.name());
        } else {
            out.packArrayHeader(0);
        }
    }

    private static Mailbox readMailbox(Unpacker in) {
        return in.unpackArrayHeader() == 0
                ? Mailbox.unbounded()
                : Mailbox.bounded(in.unpackInt(), Mailbox.WhenFull.valueOf(in.unpackString()));
    }

    private static void writeSupervision(Packer out, Supervision supervision) {
        out.packArrayHeader(SUPERVISION_PARTS);
        out.packString(supervision.strategy().name());
        out.packInt(supervision.maxRestarts());
        writeDuration(out, supervision.within());
        writeDuration(out, supervision.initialBackoff());
        writeDuration(out, supervision.maxBackoff());
        out.packDouble(supervision.multiplier());
        out.packDouble(supervision.jitter());
        out.packString(supervision.children().name());
    }

    private static Supervision readSupervision(Unpacker in) {
        requireParts(in.unpackArrayHeader(), SUPERVISION_PARTS, "a supervision");
        return new Supervision(
                SupervisionStrategy.valueOf(in.unpackString()),
                in.unpackInt(),
                readDuration(in),
                readDuration(in),
                readDuration(in),
                in.unpackDouble(),
                in.unpackDouble(),
                MultiChildStrategy.valueOf(in.unpackString()));
    }

    public static void writeDuration(Packer out, Duration duration) {
        out.packArrayHeader(2);
        out.packLong(duration.getSeconds());
        out.packInt(duration.getNano());
    }

    public static Duration readDuration(Unpacker in) {
        requireParts(in.unpackArrayHeader(), 2, "a duration");
        return Duration.ofSeconds(in.unpackLong(), in.unpackInt());
    }

    /** Throws {@link CodecException} unless an encoded value has the number of parts that this version expects. */
    public static void requireParts(int found, int parts, String what) {
        if (found != parts) {
            throw new CodecException(
                    "expected " + what + " of " + parts + " parts: the node that sent it is of another version");
        }
    }
}
