package dev.casty.benchmarks.page;

import dev.casty.benchmarks.fork.Spread;
import java.util.Locale;
import java.util.function.DoubleFunction;

/** Formats numbers for result tables, usually to three significant digits. */
public final class NumberFormats {
    private NumberFormats() {}

    /** Formats a rate, such as {@code "23.4 M"}, {@code "51.2 k"} or {@code "142"}. */
    public static String rate(double value) {
        if (value >= 999_500) {
            return digits(value / 1e6) + " M";
        }
        return value >= 9_995 ? digits(value / 1e3) + " k" : String.format(Locale.ROOT, "%.0f", value);
    }

    /** Formats nanoseconds as milliseconds, such as {@code "0.051"}, {@code "1.73"} or {@code "142"}. */
    public static String millis(double nanos) {
        double millis = nanos / 1e6;
        return millis < 0.9995 ? String.format(Locale.ROOT, "%.3f", millis) : digits(millis);
    }

    /** Rounds to an integer, such as {@code "51"} or {@code "-3"}. */
    public static String whole(double value) {
        return Long.toString(Math.round(value));
    }

    /** Formats with four decimals, such as {@code "33.5547"}, for values where small differences matter. */
    public static String exact(double value) {
        return String.format(Locale.ROOT, "%.4f", value);
    }

    /** Formats a ratio, such as {@code "1.73"}. */
    public static String ratio(double value) {
        return String.format(Locale.ROOT, value < 0.095 ? "%.3f" : "%.2f", value);
    }

    /**
     * Formats the median, minimum and maximum, such as {@code "142 (120 to 150)"}. A dagger means that a warm-up ended
     * at its time limit.
     */
    public static String spread(Spread spread, DoubleFunction<String> format) {
        if (spread.isEmpty()) {
            return "no result";
        }
        var min = format.apply(spread.min());
        var max = format.apply(spread.max());
        var range = min.equals(max) ? "" : " (" + min + " to " + max + ")";
        return format.apply(spread.median()) + range + (spread.isSettled() ? "" : " †");
    }

    /** Removes the range that {@link #spread} has put into a cell. */
    static String withoutRange(String cell) {
        return cell.replaceAll(" \\([-\\d. kM]+ to [-\\d. kM]+\\)", "");
    }

    /** Like {@link #spread}, but starts with the ratio of the median to the baseline's, if there is one. */
    public static String compared(Spread spread, Spread baseline, DoubleFunction<String> format) {
        if (spread == baseline || spread.isEmpty() || baseline.isEmpty() || baseline.median() == 0) {
            return spread(spread, format);
        }
        return "**" + ratio(spread.median() / baseline.median()) + "×** " + spread(spread, format);
    }

    /** Formats with three digits, such as {@code "1.73"}, {@code "17.3"} or {@code "142"}. */
    public static String digits(double value) {
        return String.format(Locale.ROOT, value >= 99.95 ? "%.0f" : value >= 9.995 ? "%.1f" : "%.2f", value);
    }
}
