package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.retry.AttemptHistory;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The attempts of a failing delivery or reminder, which an evicted actor stores for its next activation.
 *
 * @param key identifies the effect within its actor
 * @param process identifies the actor system that has stored it
 * @param attempts with times that are relative to {@code storedMillis}
 */
public record StoredRetry(
        String key,
        String receiver,
        String message,
        String cause,
        long process,
        long storedMillis,
        AttemptHistory attempts) {
    private static final int VALUES = 11;

    /** Returns the history in terms of a monotonic clock. No time has passed if the wall clock was set back. */
    public AttemptHistory attemptsAt(long nowNanos, long nowMillis) {
        return attempts.shiftedBy(nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, nowMillis - storedMillis)));
    }

    /** Returns the time of the first unsuccessful attempt. */
    public Instant since() {
        return Instant.ofEpochMilli(storedMillis).plusNanos(attempts.sinceNanos());
    }

    public StoredRetry withoutBackoff() {
        return new StoredRetry(key, receiver, message, cause, process, storedMillis, attempts.retryingAt(0));
    }

    void write(Packer out) {
        out.packArrayHeader(attempts.isParked() ? VALUES + 1 : VALUES);
        out.packString(key);
        out.packString(receiver);
        out.packString(message);
        out.packString(cause);
        out.packLong(process);
        out.packLong(storedMillis);
        out.packInt(attempts.failures());
        out.packInt(attempts.misses());
        out.packLong(attempts.sinceNanos());
        out.packLong(attempts.firstFailureNanos());
        out.packLong(attempts.waitNanos(0));
        if (attempts.isParked()) {
            out.packLong(attempts.retryAtNanos());
        }
    }

    static StoredRetry read(Unpacker in) {
        int length = in.unpackArrayHeader();
        var retry = new StoredRetry(
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                in.unpackLong(),
                in.unpackLong(),
                new AttemptHistory(
                        in.unpackInt(), in.unpackInt(), in.unpackLong(), in.unpackLong(), in.unpackLong(), false));
        if (length == VALUES) {
            return retry;
        }
        var parked = retry.attempts.parkedUntil(in.unpackLong());
        for (int left = length - VALUES - 1; left > 0; left--) {
            in.skip();
        }
        return new StoredRetry(
                retry.key, retry.receiver, retry.message, retry.cause, retry.process, retry.storedMillis, parked);
    }
}
