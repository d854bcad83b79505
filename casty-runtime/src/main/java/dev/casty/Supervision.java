package dev.casty;

import dev.casty.annotation.MultiChildStrategy;
import dev.casty.annotation.SupervisionStrategy;
import java.time.Duration;
import java.util.Objects;

/**
 * A supervision policy, which determines what happens when an actor fails. Set it with
 * {@link ActorSpec#supervision(Supervision)} to replace the class's whole {@code @Supervised} annotation.
 *
 * <p>A policy is immutable, so each method that changes a setting returns a copy, as in
 * {@code Supervision.restart().maxRestarts(10).within(Duration.ofMinutes(1))}. A value that is out of range causes an
 * {@link IllegalArgumentException}.
 *
 * @param strategy the action to take when the actor fails
 * @param maxRestarts the maximum number of restarts within the window; must not be negative. A failure beyond the limit
 *     stops the actor. A value above 1,000 means no limit. Restarts caused by a failed delivery, reply, reminder or
 *     {@code once} request don't count
 * @param within the sliding window in which restarts are counted; must be positive
 * @param initialBackoff the delay before the first restart; zero disables backoff
 * @param maxBackoff the maximum delay, including jitter; must be at least {@code initialBackoff}
 * @param multiplier the factor by which the delay grows after each failure; must be at least 1
 * @param jitter the fraction by which each delay varies randomly, from 0 to 1
 * @param children which of the actor's children are restarted when one of them restarts after a failure
 * @since 0.1.0
 */
public record Supervision(
        SupervisionStrategy strategy,
        int maxRestarts,
        Duration within,
        Duration initialBackoff,
        Duration maxBackoff,
        double multiplier,
        double jitter,
        MultiChildStrategy children) {
    /** The default policy, which restarts the actor immediately, up to 3 times within 60 s. */
    public static final Supervision DEFAULT = new Supervision(
            SupervisionStrategy.RESTART,
            3,
            Duration.ofSeconds(60),
            Duration.ZERO,
            Duration.ZERO,
            2.0,
            0.2,
            MultiChildStrategy.ONE_FOR_ONE);

    public Supervision {
        Objects.requireNonNull(strategy, "strategy");
        Objects.requireNonNull(children, "children");
        if (maxRestarts < 0) {
            throw new IllegalArgumentException("maxRestarts must not be negative, but was " + maxRestarts);
        }
        if (!Objects.requireNonNull(within, "within").isPositive()) {
            throw new IllegalArgumentException("within must be positive, but was " + within);
        }
        if (Objects.requireNonNull(initialBackoff, "initial").isNegative()) {
            throw new IllegalArgumentException("initialBackoff must not be negative, but was " + initialBackoff);
        }
        if (Objects.requireNonNull(maxBackoff, "max").compareTo(initialBackoff) < 0) {
            throw new IllegalArgumentException("maxBackoff must be at least initialBackoff, but was " + maxBackoff
                    + ", which is less than " + initialBackoff);
        }
        if (!(multiplier >= 1.0) || Double.isInfinite(multiplier)) {
            throw new IllegalArgumentException("multiplier must be finite and at least 1, but was " + multiplier);
        }
        if (!(jitter >= 0.0 && jitter <= 1.0)) {
            throw new IllegalArgumentException("jitter must be between 0 and 1, but was " + jitter);
        }
    }

    /** Returns the {@link #DEFAULT} policy. */
    public static Supervision restart() {
        return DEFAULT;
    }

    /** Returns a policy that stops the actor on its first failure. */
    public static Supervision stop() {
        return DEFAULT.strategy(SupervisionStrategy.STOP);
    }

    /** Returns a policy that fails the parent with the actor's exception. An actor without a parent stops. */
    public static Supervision escalate() {
        return DEFAULT.strategy(SupervisionStrategy.ESCALATE);
    }

    private Supervision strategy(SupervisionStrategy changed) {
        return new Supervision(changed, maxRestarts, within, initialBackoff, maxBackoff, multiplier, jitter, children);
    }

    /** Returns a copy with this maximum number of restarts within the window. */
    public Supervision maxRestarts(int changed) {
        return new Supervision(strategy, changed, within, initialBackoff, maxBackoff, multiplier, jitter, children);
    }

    /** Returns a copy with this window for counting restarts, which must be positive. */
    public Supervision within(Duration changed) {
        return new Supervision(
                strategy, maxRestarts, changed, initialBackoff, maxBackoff, multiplier, jitter, children);
    }

    /**
     * Returns a copy with exponential backoff between restarts. The delay starts at {@code initial} and grows by
     * {@code multiplier} up to {@code max}. This method resets the jitter to 0, so call {@link #jitter(double)} after
     * it.
     */
    public Supervision backoff(Duration initial, Duration max, double multiplier) {
        return new Supervision(strategy, maxRestarts, within, initial, max, multiplier, 0.0, children);
    }

    /** Returns a copy in which each backoff delay varies randomly by this fraction, from 0 to 1. */
    public Supervision jitter(double changed) {
        return new Supervision(
                strategy, maxRestarts, within, initialBackoff, maxBackoff, multiplier, changed, children);
    }

    /** Returns a copy with this strategy for restarting the siblings of a failed child. */
    public Supervision children(MultiChildStrategy changed) {
        return new Supervision(strategy, maxRestarts, within, initialBackoff, maxBackoff, multiplier, jitter, changed);
    }
}
