package dev.casty.spi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The values that a handler's {@code @Retry} annotation sets. The runtime supplies a default for every value that is
 * absent. Immutable; the processor has already validated the values.
 *
 * @since 0.1.0
 */
public final class RetrySettings {
    /** The settings of a handler without the annotation. */
    public static final RetrySettings NONE = builder().build();

    private final @Nullable Integer maxAttempts;
    private final @Nullable Duration initialBackoff;
    private final @Nullable Duration maxBackoff;
    private final @Nullable Double multiplier;
    private final @Nullable Duration timeLimit;
    private final List<Class<? extends Throwable>> abortOn;

    private RetrySettings(Builder builder) {
        maxAttempts = builder.maxAttempts;
        initialBackoff = builder.initialBackoff;
        maxBackoff = builder.maxBackoff;
        multiplier = builder.multiplier;
        timeLimit = builder.timeLimit;
        abortOn = List.copyOf(builder.abortOn);
    }

    /** Returns a builder with no values set. */
    public static Builder builder() {
        return new Builder();
    }

    /** The number of attempts, including the first; {@link Integer#MAX_VALUE} means no limit. */
    public OptionalInt maxAttempts() {
        return maxAttempts == null ? OptionalInt.empty() : OptionalInt.of(maxAttempts);
    }

    /** The delay before the second attempt. */
    public Optional<Duration> initialBackoff() {
        return Optional.ofNullable(initialBackoff);
    }

    /** The longest delay between two attempts. */
    public Optional<Duration> maxBackoff() {
        return Optional.ofNullable(maxBackoff);
    }

    /** The factor by which each delay exceeds the previous one. */
    public OptionalDouble multiplier() {
        return multiplier == null ? OptionalDouble.empty() : OptionalDouble.of(multiplier);
    }

    /** How long after the first failure the handler may still be retried. */
    public Optional<Duration> timeLimit() {
        return Optional.ofNullable(timeLimit);
    }

    /** The exception types, including their subtypes, that are not retried. */
    public List<Class<? extends Throwable>> abortOn() {
        return abortOn;
    }

    /** Collects the values of one annotation. Each method sets the value of the same name. */
    public static final class Builder {
        private @Nullable Integer maxAttempts;
        private @Nullable Duration initialBackoff;
        private @Nullable Duration maxBackoff;
        private @Nullable Double multiplier;
        private @Nullable Duration timeLimit;
        private final List<Class<? extends Throwable>> abortOn = new ArrayList<>();

        private Builder() {}

        public Builder maxAttempts(int attempts) {
            maxAttempts = attempts;
            return this;
        }

        public Builder initialBackoff(Duration delay) {
            initialBackoff = delay;
            return this;
        }

        public Builder maxBackoff(Duration delay) {
            maxBackoff = delay;
            return this;
        }

        public Builder multiplier(double factor) {
            multiplier = factor;
            return this;
        }

        public Builder timeLimit(Duration limit) {
            timeLimit = limit;
            return this;
        }

        /** Adds one exception type. */
        public Builder abortOn(Class<? extends Throwable> type) {
            abortOn.add(type);
            return this;
        }

        public RetrySettings build() {
            return new RetrySettings(this);
        }
    }
}
