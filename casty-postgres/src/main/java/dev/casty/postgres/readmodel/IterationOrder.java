package dev.casty.postgres.readmodel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the values that one method can compute from equal states. A hash table may iterate in another order after
 * recovery, which changes the rounding of a sum and the order of a joined string.
 */
final class IterationOrder {
    /** Allows for a sum that was computed as a {@code float}. */
    private static final double RELATIVE_ERROR = 1e-6;

    /** Allows for a sum whose terms cancel out. */
    private static final double ABSOLUTE_ERROR = 1e-6;

    private IterationOrder() {}

    /** Returns whether two values of an SQL type, given as text, differ at most by rounding or by a permutation. */
    static boolean explains(String type, @Nullable String stored, @Nullable String computed) {
        if (stored == null || computed == null) {
            return false;
        }
        return switch (type) {
            case "float8" -> isClose(Double.parseDouble(stored), Double.parseDouble(computed));
            case "text" -> Arrays.equals(sorted(stored), sorted(computed));
            default -> false;
        };
    }

    private static boolean isClose(double stored, double computed) {
        double error = Math.abs(stored - computed);
        return Double.isFinite(error) && error <= Math.max(ABSOLUTE_ERROR, RELATIVE_ERROR * Math.abs(stored));
    }

    private static int[] sorted(String text) {
        return text.codePoints().sorted().toArray();
    }
}
