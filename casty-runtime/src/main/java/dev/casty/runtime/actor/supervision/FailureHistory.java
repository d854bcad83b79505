package dev.casty.runtime.actor.supervision;

import dev.casty.Supervision;
import dev.casty.annotation.SupervisionStrategy;
import java.util.ArrayDeque;
import java.util.random.RandomGenerator;

/**
 * Records an actor's recent restarts, and applies its restart limit and backoff to the next failure. The window slides:
 * a failure stops the actor if there were already {@code maxRestarts} restarts in the last {@code within}.
 *
 * <p>Times are in nanoseconds of a monotonic clock.
 */
public final class FailureHistory {
    /** The maximum number of restarts to record. A higher restart limit is treated as unlimited. */
    static final int MAX_RECORDED = 1_000;

    private final ArrayDeque<Long> restarts = new ArrayDeque<>(4);
    /** The end of the latest backoff. Time spent in backoff says nothing about the actor's health. */
    private long runningSince;

    private int consecutiveFailures;

    /** Applies the actor's own strategy to a failure. A restart is not counted until {@link #restarted} is called. */
    public SupervisionDecision decide(Supervision supervision, long now, RandomGenerator random) {
        return switch (supervision.strategy()) {
            case RESTART -> restart(supervision, now, random);
            case STOP -> new SupervisionDecision.Stop("its strategy is " + SupervisionStrategy.STOP);
            case ESCALATE -> new SupervisionDecision.Escalate();
        };
    }

    /** Returns a restart with its backoff, or a stop if the restart limit has been reached. */
    public SupervisionDecision restart(Supervision supervision, long now, RandomGenerator random) {
        long within = nanos(supervision.within());
        while (!restarts.isEmpty() && now - restarts.getFirst() >= within) {
            restarts.removeFirst();
        }
        if (supervision.maxRestarts() <= MAX_RECORDED && restarts.size() >= supervision.maxRestarts()) {
            return new SupervisionDecision.Stop("it was restarted " + restarts.size() + " times within "
                    + supervision.within() + ", which is its limit");
        }
        boolean quiet = consecutiveFailures > 0 && now - runningSince >= within;
        return new SupervisionDecision.Restart(backoff(supervision, quiet ? 0 : consecutiveFailures, random));
    }

    /** Records a restart and its backoff. Returns the number of restarts in the window, including this one. */
    public int restarted(Supervision supervision, long now, long delayNanos) {
        boolean quiet = consecutiveFailures > 0 && now - runningSince >= nanos(supervision.within());
        consecutiveFailures = quiet ? 1 : consecutiveFailures + 1;
        runningSince = now + delayNanos;
        restarts.addLast(now);
        if (restarts.size() > MAX_RECORDED) {
            restarts.removeFirst();
        }
        return restarts.size();
    }

    private static long backoff(Supervision supervision, int failuresBefore, RandomGenerator random) {
        double initial = (double) nanos(supervision.initialBackoff());
        double grown = initial * Math.pow(supervision.multiplier(), failuresBefore);
        // Cap before adding jitter, so that delays neither exceed the maximum nor cluster at it.
        double jitter = supervision.jitter();
        double wait = Math.min(grown, (double) nanos(supervision.maxBackoff()) / (1 + jitter));
        if (initial == 0 || jitter == 0) {
            return (long) (initial == 0 ? 0 : wait);
        }
        return (long) (wait * (1 - jitter + 2 * jitter * random.nextDouble()));
    }

    /** Converts to nanoseconds, saturating at 292 years. */
    private static long nanos(java.time.Duration duration) {
        try {
            return duration.toNanos();
        } catch (ArithmeticException tooLong) {
            return Long.MAX_VALUE;
        }
    }
}
