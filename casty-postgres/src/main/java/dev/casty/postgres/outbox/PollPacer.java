package dev.casty.postgres.outbox;

import dev.casty.postgres.outbox.OutboxTransfer.Outcome;
import dev.casty.runtime.time.ExponentialBackoff;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long the poller pauses after a step. A busy receiver makes room within milliseconds and one that is down
 * never does, so the pause after a blocked round starts short and doubles. It also lasts a multiple of the round
 * itself, which grows with the number of blocked receivers. Not thread-safe.
 */
final class PollPacer {
    static final long POLL_MILLIS = 200;

    private static final long MIN_BACKOFF_MILLIS = 2;
    private static final long MAX_PAUSE_MILLIS = 500;
    private static final int PAUSE_PER_ROUND = 4;

    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, POLL_MILLIS);
    private long roundNanos;

    long pauseMillis(Outcome outcome, long stepNanos) {
        roundNanos += stepNanos;
        long pause = switch (outcome) {
            case UNFINISHED, PROGRESSED -> 0;
            case IDLE -> POLL_MILLIS;
            case BLOCKED ->
                Math.clamp(
                        PAUSE_PER_ROUND * TimeUnit.NANOSECONDS.toMillis(roundNanos),
                        TimeUnit.NANOSECONDS.toMillis(backoff.nextNanos()),
                        MAX_PAUSE_MILLIS);
        };
        if (outcome != Outcome.UNFINISHED) {
            roundNanos = 0;
        }
        if (outcome == Outcome.PROGRESSED || outcome == Outcome.IDLE) {
            backoff.reset();
        }
        return pause;
    }
}
