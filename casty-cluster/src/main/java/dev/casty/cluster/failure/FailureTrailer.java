package dev.casty.cluster.failure;

import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import io.netty.buffer.ByteBuf;
import java.util.function.Function;

/**
 * The trailer of a delivery's failure, which carries its {@linkplain ClassifiedFailure classification}. A
 * delivery that is rejected before it reaches an actor fails like a plain ask, without a trailer.
 */
public final class FailureTrailer {
    /** The markers are long enough that a failure without a trailer never ends with one. */
    private static final long IMMEDIATE = 0x4341_5354_597e_fa01L;

    private static final long LATE = 0x4341_5354_597e_fa02L;
    private static final long PERMANENT = 0x4341_5354_597e_fa03L;

    private FailureTrailer() {}

    public static void write(ByteBuf out, AskFailure failure) {
        out.writeLong(failure instanceof ClassifiedFailure known ? known.isPermanent() ? PERMANENT : LATE : IMMEDIATE);
    }

    /** Reads a failure with the given function, and applies its trailer. */
    public static AskFailure read(ByteBuf payload, Function<ByteBuf, AskFailure> reader) {
        int size = payload.readableBytes() - Long.BYTES;
        long trailer = size < 0 ? 0 : payload.getLong(payload.readerIndex() + size);
        boolean isKnown = trailer == IMMEDIATE || trailer == LATE || trailer == PERMANENT;
        var failure = reader.apply(isKnown ? payload.readSlice(size) : payload);

        return trailer == LATE || trailer == PERMANENT ? new ClassifiedFailure(failure, trailer == PERMANENT) : failure;
    }
}
