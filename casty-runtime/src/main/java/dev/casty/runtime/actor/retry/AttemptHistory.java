package dev.casty.runtime.actor.retry;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The unsuccessful attempts of one delivery, reply or reminder, and the time of its next retry. Immutable; times are
 * readings of a monotonic clock.
 *
 * @param failures the attempts that reached the handler and failed, which are the ones that the policy limits
 * @param misses the attempts that did not reach the handler, or whose result could not be stored
 * @param sinceNanos the time of the first unsuccessful attempt of either kind
 * @param firstFailureNanos the time from which the policy's time limit counts
 * @param retryAtNanos the earliest time of the next attempt
 * @param isExhausted whether the policy allows no further attempt
 * @param isParked whether the last attempt was rejected as a programming error. No further one is made unless an operator asks
 *     for it, and {@code retryAtNanos} is the time at which the policy's limits end the effect
 */
public record AttemptHistory(
        int failures,
        int misses,
        long sinceNanos,
        long firstFailureNanos,
        long retryAtNanos,
        boolean isExhausted,
        boolean isParked) {
    /** How often a parked effect is looked at. That is its stored wake time too, so another process attempts it that soon. */
    private static final long PARKED_CHECK_NANOS = TimeUnit.MINUTES.toNanos(1);

    public AttemptHistory(
            int failures, int misses, long sinceNanos, long firstFailureNanos, long retryAtNanos, boolean isExhausted) {
        this(failures, misses, sinceNanos, firstFailureNanos, retryAtNanos, isExhausted, false);
    }

    /** Returns the record of an effect that has not failed before now. */
    public static AttemptHistory none(long nowNanos) {
        return new AttemptHistory(0, 0, nowNanos, nowNanos, nowNanos, false);
    }

    /** Adds a failure of the handler. */
    public AttemptHistory failed(RetryPolicy policy, boolean isPermanent, long nowNanos, RandomGenerator random) {
        int count = increment(failures);
        long first = failures == 0 ? nowNanos : firstFailureNanos;
        long retryAt = nowNanos + policy.backoffNanos(count, random);
        boolean isLast = isPermanent || count >= policy.maxAttempts() || retryAt - first > policy.timeLimitNanos();
        return new AttemptHistory(count, misses, sinceNanos, first, retryAt, isLast);
    }

    /** Parks an effect whose last failure has been added, for as long as the policy would have retried it. */
    public AttemptHistory parked(RetryPolicy policy, long nowNanos) {
        long nanos = Math.min(
                policy.remainingBackoffNanos(failures), policy.timeLimitNanos() - (nowNanos - firstFailureNanos));
        return isExhausted ? this : parkedUntil(nowNanos + nanos);
    }

    public AttemptHistory parkedUntil(long nanos) {
        return new AttemptHistory(failures, misses, sinceNanos, firstFailureNanos, nanos, false, true);
    }

    /** Returns this history, which is exhausted if a parked effect has reached the limit of its policy. */
    public AttemptHistory at(long nowNanos) {
        return isParked && retryAtNanos - nowNanos <= 0
                ? new AttemptHistory(failures, misses, sinceNanos, firstFailureNanos, retryAtNanos, true, true)
                : this;
    }

    /** Adds an attempt that failed through no fault of the handler. It causes backoff, but is never the last. */
    public AttemptHistory missed(long nowNanos, RandomGenerator random) {
        int count = increment(misses);
        long retryAt = nowNanos + RetryPolicy.UNAVAILABLE.backoffNanos(count, random);
        return new AttemptHistory(failures, count, sinceNanos, firstFailureNanos, retryAt, isExhausted);
    }

    /** Returns the remaining backoff; zero or less if the next attempt may begin. */
    public long waitNanos(long nowNanos) {
        return isParked ? Math.min(retryAtNanos - nowNanos, PARKED_CHECK_NANOS) : retryAtNanos - nowNanos;
    }

    public AttemptHistory retryingAt(long nanos) {
        return new AttemptHistory(failures, misses, sinceNanos, firstFailureNanos, nanos, isExhausted);
    }

    /** Converts the times to a clock whose readings are higher by the given amount. */
    public AttemptHistory shiftedBy(long nanos) {
        return new AttemptHistory(
                failures,
                misses,
                sinceNanos + nanos,
                firstFailureNanos + nanos,
                retryAtNanos + nanos,
                isExhausted,
                isParked);
    }

    public int total() {
        return (int) Math.min((long) failures + misses, Integer.MAX_VALUE);
    }

    /** Stays below {@link Integer#MAX_VALUE}, which as a limit means that there is none. */
    private static int increment(int count) {
        return Math.min(count + 1, Integer.MAX_VALUE - 1);
    }
}
