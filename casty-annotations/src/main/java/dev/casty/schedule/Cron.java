package dev.casty.schedule;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;

/**
 * A cron expression in a time zone. Immutable.
 *
 * <p>An expression has five fields: minute, hour, day of the month, month, and day of the week. Each is {@code *} or a
 * list of values and ranges, with an optional step, as in {@code 0,30 9-17/2 * JAN-MAR MON-FRI}. Names may have any
 * letter case, both 0 and 7 are Sunday, and a range may wrap around, like {@code FRI-MON}. {@code L} is the last day of
 * the month, {@code FRIL} its last Friday, and {@code MON#1} its first Monday. Only one of the two day fields may be
 * restricted, because dialects disagree about the meaning of both. {@code @hourly}, {@code @daily}, {@code @weekly},
 * {@code @monthly} and {@code @yearly} have their usual meanings.
 *
 * <p>When the zone's clocks change, an expression that matches every hour follows elapsed time. For any other, a local
 * time that is skipped falls on the end of the gap, and one that is repeated counts only the first time.
 *
 * @since 0.1.0
 */
public final class Cron {
    /** Matches no time. As an override, it pauses a schedule. */
    public static final Cron NEVER = new Cron("never", ZoneOffset.UTC, CronPattern.NONE);

    private final String expression;
    private final ZoneId zone;
    private final CronPattern pattern;

    private Cron(String expression, ZoneId zone, CronPattern pattern) {
        this.expression = expression;
        this.zone = zone;
        this.pattern = pattern;
    }

    /**
     * Parses an expression.
     *
     * @throws IllegalArgumentException if it is malformed, or matches no date. For the six or seven fields of Spring
     *     and Quartz, the message has the corrected expression
     */
    public static Cron parse(String expression, ZoneId zone) {
        var pattern = CronParser.parse(Objects.requireNonNull(expression, "expression"));
        return new Cron(CronParser.normalize(expression), Objects.requireNonNull(zone, "zone"), pattern);
    }

    /** Returns the expression, with single spaces between its fields. */
    public String expression() {
        return expression;
    }

    /** Returns the zone in which the fields are read. */
    public ZoneId zone() {
        return zone;
    }

    /** Returns the first matching time that is later than the given one, or {@link Instant#MAX} for {@link #NEVER}. */
    public Instant next(Instant after) {
        Objects.requireNonNull(after, "after");
        if (equals(NEVER)) {
            return Instant.MAX;
        }
        return pattern.hasEveryHour() ? nextInElapsedTime(after) : nextInLocalTime(after);
    }

    /** Searches one period of constant offset at a time. */
    private Instant nextInElapsedTime(Instant after) {
        var rules = zone.getRules();
        var offset = rules.getOffset(after);
        var match = nextAt(offset, after);
        for (var change = rules.nextTransition(after);
                change != null && !match.isBefore(change.getInstant());
                change = rules.nextTransition(change.getInstant())) {
            match = nextAt(change.getOffsetAfter(), change.getInstant().minusNanos(1));
        }
        return match;
    }

    private Instant nextAt(ZoneOffset offset, Instant after) {
        return pattern.next(LocalDateTime.ofInstant(after, offset)).toInstant(offset);
    }

    private Instant nextInLocalTime(Instant after) {
        var local = pattern.next(LocalDateTime.ofInstant(after, zone));
        while (!firstInstantOf(local).isAfter(after)) {
            local = pattern.next(local);
        }
        return firstInstantOf(local);
    }

    private Instant firstInstantOf(LocalDateTime local) {
        var change = zone.getRules().getTransition(local);
        return change != null && change.isGap()
                ? change.getInstant()
                : local.atZone(zone).toInstant();
    }

    /** Returns whether the other has the same zone, and fields that match the same values. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Cron that && pattern.equals(that.pattern) && zone.equals(that.zone);
    }

    @Override
    public int hashCode() {
        return Objects.hash(pattern, zone);
    }

    @Override
    public String toString() {
        return equals(NEVER) ? expression : expression + " in " + zone;
    }
}
