package dev.casty.testkit.seeds;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Selects, by zero-based index, the decisions of a run that stay random. All others take their defaults. The sets must
 * not be modified.
 *
 * @param choices the test's random choices, or null for all
 * @param small the choices whose values are capped at 1
 * @param events the simulator's random decisions, such as which step runs next, or null for all
 */
public record DecisionMask(
        @Nullable BitSet choices, BitSet small, @Nullable BitSet events) {
    /** Keeps every decision random. */
    public static final DecisionMask ALL = new DecisionMask(null, new BitSet(), null);

    static boolean contains(@Nullable BitSet numbers, int number) {
        return numbers == null || numbers.get(number);
    }

    /** Parses the format of {@link #toString}. */
    static DecisionMask parse(String text) {
        var parts = text.split("/", -1);
        return new DecisionMask(
                RangeFormat.parse(parts[0]),
                parts.length > 2 ? RangeFormat.parse(parts[2]) : new BitSet(),
                RangeFormat.parse(parts[1]));
    }

    /** Returns the choices, the events and any small choices, separated by slashes, such as {@code 0,2/17-20}. */
    @Override
    public String toString() {
        return choices == null || events == null
                ? "all"
                : RangeFormat.format(choices) + "/" + RangeFormat.format(events)
                        + (small.isEmpty() ? "" : "/" + RangeFormat.format(small));
    }
}
