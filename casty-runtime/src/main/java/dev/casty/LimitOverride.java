package dev.casty;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the numbers of a {@code @Limit} by configuration. A number that is not set keeps its declared value.
 * Immutable.
 *
 * <pre>{@code
 * ActorSystem.builder().limit(LimitOverride.of("provider").starts(500).per(Duration.ofMinutes(1)))
 * }</pre>
 *
 * @see ActorSystem.Builder#limit
 * @since 0.1.0
 */
public final class LimitOverride {
    private static final Duration MIN_PERIOD = Duration.ofMillis(1);
    private static final Duration MAX_PERIOD = Duration.ofDays(3_650);

    private final String name;
    private final OptionalInt concurrent;
    private final OptionalInt starts;
    private final @Nullable Duration per;

    private LimitOverride(String name, OptionalInt concurrent, OptionalInt starts, @Nullable Duration per) {
        this.name = name;
        this.concurrent = concurrent;
        this.starts = starts;
        this.per = per;
    }

    /**
     * Returns an override of the limit with this name that changes nothing yet.
     *
     * @throws IllegalArgumentException if no limit can have this name
     */
    public static LimitOverride of(String name) {
        if (!Objects.requireNonNull(name, "name").matches("[A-Za-z0-9._-]{1,64}")) {
            throw new IllegalArgumentException("the name of a limit must have 1 to 64 ASCII letters, digits, dots,"
                    + " underscores and hyphens, but was \"" + name + "\"");
        }
        return new LimitOverride(name, OptionalInt.empty(), OptionalInt.empty(), null);
    }

    /**
     * Returns a copy that sets how many attempts may be in progress at once.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public LimitOverride concurrent(int attempts) {
        return new LimitOverride(name, positive("concurrent", attempts), starts, per);
    }

    /** Returns the number of concurrent attempts, if it is overridden. */
    public OptionalInt concurrent() {
        return concurrent;
    }

    /**
     * Returns a copy that sets how many attempts may start within any period.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public LimitOverride starts(int attempts) {
        return new LimitOverride(name, concurrent, positive("starts", attempts), per);
    }

    /** Returns the number of starts in a period, if it is overridden. */
    public OptionalInt starts() {
        return starts;
    }

    /**
     * Returns a copy that sets the period for {@link #starts(int)}, which is rounded down to milliseconds.
     *
     * @throws IllegalArgumentException if the period is not between 1 ms and 3,650 days
     */
    public LimitOverride per(Duration period) {
        if (Objects.requireNonNull(period, "period").compareTo(MIN_PERIOD) < 0 || period.compareTo(MAX_PERIOD) > 0) {
            throw new IllegalArgumentException(
                    "per of the limit " + name + " must be between 1 ms and 3650 days, but was " + period);
        }
        return new LimitOverride(name, concurrent, starts, period);
    }

    /** Returns the period, if it is overridden. */
    public Optional<Duration> per() {
        return Optional.ofNullable(per);
    }

    /** Returns the name of the limit. */
    public String name() {
        return name;
    }

    private OptionalInt positive(String setting, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(
                    setting + " of the limit " + name + " must be positive, but was " + value);
        }
        return OptionalInt.of(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LimitOverride that
                && name.equals(that.name)
                && concurrent.equals(that.concurrent)
                && starts.equals(that.starts)
                && Objects.equals(per, that.per);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, concurrent, starts, per);
    }

    @Override
    public String toString() {
        return "LimitOverride[" + name
                + (concurrent.isPresent() ? ", concurrent=" + concurrent.getAsInt() : "")
                + (starts.isPresent() ? ", starts=" + starts.getAsInt() : "")
                + (per != null ? ", per=" + per : "")
                + "]";
    }
}
