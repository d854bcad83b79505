package dev.casty.runtime.time;

import java.time.Instant;
import java.time.InstantSource;

/**
 * The runtime's source of monotonic and wall-clock time. All waiting uses monotonic time; the {@link InstantSource}
 * view is for users.
 */
@FunctionalInterface
public interface Clock extends InstantSource {
    /** Returns the nanoseconds since an arbitrary origin. Compare values by subtraction. */
    long nanoTime();

    /** Returns the wall-clock time in epoch milliseconds. It may jump, so never use it for waiting. */
    default long wallMillis() {
        return System.currentTimeMillis();
    }

    /** Returns the wall-clock time at full precision. Override it together with {@link #wallMillis}. */
    @Override
    default Instant instant() {
        return Instant.now();
    }
}
