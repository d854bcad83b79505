package dev.casty.telemetry;

import java.util.Map;
import java.util.Objects;

/**
 * The descriptor of a metric, whose samples are {@link Figure}s.
 *
 * @param name the dot-separated name, such as {@code "casty.journal.segments"}
 * @param unit the unit in the plural, such as {@code "bytes"}; empty if the metric has none
 * @param grows true for a counter, which never decreases during the system's lifetime and is usually viewed as a rate;
 *     false for a gauge
 * @param description a one-sentence description
 * @since 0.1.0
 */
public record Measure(String name, String unit, boolean grows, String description) {
    public Measure {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(unit, "unit");
        Objects.requireNonNull(description, "description");
    }

    /** Creates the descriptor of a gauge, whose value can rise and fall. */
    public static Measure level(String name, String unit, String description) {
        return new Measure(name, unit, false, description);
    }

    /** Creates the descriptor of a monotonic counter. */
    public static Measure count(String name, String unit, String description) {
        return new Measure(name, unit, true, description);
    }

    /** Creates a sample of this metric without tags. */
    public Figure of(double value) {
        return new Figure(this, Map.of(), value);
    }

    /** Like {@link #of(double)}, for an integer value. */
    public Figure of(long value) {
        return of((double) value);
    }

    /**
     * Creates a sample of this metric with one tag.
     *
     * @param tag the tag's key
     * @param part the tag's value
     */
    public Figure of(String tag, String part, double value) {
        return new Figure(this, Map.of(tag, part), value);
    }

    /** Like {@link #of(String, String, double)}, for an integer value. */
    public Figure of(String tag, String part, long value) {
        return of(tag, part, (double) value);
    }
}
