package dev.casty.cluster.failure;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.LateFailure;
import dev.casty.runtime.host.PermanentFailure;
import io.netty.buffer.ByteBuf;
import java.util.function.Function;

/**
 * What stands behind the failure of a delivery: whether it {@linkplain LateFailure came late} or is {@linkplain PermanentFailure permanent}. Versions that don't know it read no further than the failure, and what they
 * send says it in its text alone.
 */
public final class FailureTail {
    /** Nothing else ends with one of these by chance. */
    private static final long AT_ONCE = 0x4341_5354_597e_fa01L;

    private static final long LATE = 0x4341_5354_597e_fa02L;
    private static final long PERMANENT = 0x4341_5354_597e_fa03L;

    private FailureTail() {}

    public static void write(ByteBuf out, Failure failure) {
        out.writeLong(
                failure instanceof PermanentFailure ? PERMANENT : failure instanceof LateFailure ? LATE : AT_ONCE);
    }

    /** Reads a failure, which the function does, and what stands behind it. */
    public static Failure read(ByteBuf payload, Function<ByteBuf, Failure> reading) {
        int size = payload.readableBytes() - Long.BYTES;
        long tail = size < 0 ? 0 : payload.getLong(payload.readerIndex() + size);
        boolean isKnown = tail == AT_ONCE || tail == LATE || tail == PERMANENT;
        var failure = reading.apply(isKnown ? payload.readSlice(size) : payload);
        if (tail == PERMANENT) {
            return new PermanentFailure(failure);
        }
        boolean isLate = isKnown ? tail == LATE : saysThatItWasLate(failure.toException());
        return isLate ? new LateFailure(failure) : failure;
    }

    /** Behind the first colon stands what the program has thrown, which may say anything. */
    private static boolean saysThatItWasLate(AskException failure) {
        var what = String.valueOf(failure.getMessage()).split(": ", 2)[0];
        return failure instanceof ActorFailedException
                && (what.contains(" failed to answer ") || what.endsWith(" with a failure"));
    }
}
