package dev.casty.runtime.actor.delivery;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.RetrySettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An effect's kind and its retry policy, as decided when it was committed. The terms are stored with the effect's
 * message and sent with every attempt, so a later version of the application can't change them.
 *
 * <p>The exceptions of {@code @Retry(abortOn)} are not part of the terms. Like {@code ctx.refuse}, they are the verdict
 * of the code that handles the attempt.
 *
 * @param defaultAttempts the attempts without {@code @Retry}; 0 if the receiver is not durable. A new delivery to a durable
 *     receiver has no limit, but a stored one may
 * @param retry the values of the handler's {@code @Retry} annotation
 * @param channel identifies the sender to the receiver; 0 in the sender's own state, or if it is unknown
 */
public record DeliveryTerms(Kind kind, int defaultAttempts, RetrySettings retry, long channel) {
    private static final List<Kind> KINDS = List.of(Kind.values());

    // The lengths of the encoded array, which omits what is not set.
    private static final int SHORTEST = 2;
    private static final int WITH_CHANNEL = 3;
    private static final int WITH_RETRY = 8;

    /** The ordinals are stored, and sent between nodes. */
    public enum Kind {
        /** A delivery, a call, a reply or a reminder. */
        ORDINARY,
        EVENT,
        COMPENSATION,
        /** A delivery that must not create its receiver. */
        TO_EXISTING;

        /** Whether only an operator may end the retries. */
        public boolean isNeverGivenUp() {
            return this == EVENT || this == COMPENSATION;
        }

        /** Whether a receiver must reject a delivery of this kind that arrives without its terms. */
        public boolean needsTerms() {
            return this == COMPENSATION || this == TO_EXISTING;
        }
    }

    public DeliveryTerms onChannel(long sender) {
        return new DeliveryTerms(kind, defaultAttempts, retry, sender);
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    public void write(Packer out) {
        int length = retry != RetrySettings.NONE ? WITH_RETRY : channel != 0 ? WITH_CHANNEL : SHORTEST;
        out.packArrayHeader(length);
        out.packInt(kind.ordinal());
        out.packInt(defaultAttempts);
        if (length >= WITH_CHANNEL) {
            out.packLong(channel);
        }
        if (length == WITH_RETRY) {
            retry.maxAttempts().ifPresentOrElse(out::packInt, out::packNil);
            retry.multiplier().ifPresentOrElse(out::packDouble, out::packNil);
            write(retry.initialBackoff(), out);
            write(retry.maxBackoff(), out);
            write(retry.timeLimit(), out);
        }
    }

    private static void write(Optional<Duration> time, Packer out) {
        time.map(TimeUnit.NANOSECONDS::convert).ifPresentOrElse(out::packLong, out::packNil);
    }

    /**
     * Reads terms, and ignores values that a later version has appended.
     *
     * @throws CodecException if they are malformed, or of a kind that this version doesn't know
     */
    public static DeliveryTerms read(Unpacker in) {
        int length = in.unpackArrayHeader();
        int kind = in.unpackInt();
        if (kind < 0 || kind >= KINDS.size()) {
            throw new CodecException("unknown kind of delivery: " + kind);
        }
        int defaultAttempts = in.unpackInt();
        long channel = length >= WITH_CHANNEL ? in.unpackLong() : 0;
        return new DeliveryTerms(
                KINDS.get(kind), defaultAttempts, length >= WITH_RETRY ? readRetry(in) : RetrySettings.NONE, channel);
    }

    private static RetrySettings readRetry(Unpacker in) {
        var retry = RetrySettings.builder();
        if (!in.tryNil()) {
            retry.maxAttempts(in.unpackInt());
        }
        if (!in.tryNil()) {
            retry.multiplier(in.unpackDouble());
        }
        readTime(in, retry::initialBackoff);
        readTime(in, retry::maxBackoff);
        readTime(in, retry::timeLimit);
        return retry.build();
    }

    private static void readTime(Unpacker in, Consumer<Duration> setter) {
        if (!in.tryNil()) {
            setter.accept(Duration.ofNanos(in.unpackLong()));
        }
    }
}
