package dev.casty.processor.read.element;

import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Malformed;
import dev.casty.processor.model.SupervisionModel.Parsed;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the duration strings in annotations, such as {@code "500ms"}, {@code "1m30s"} and {@code "2h"}. */
public final class DurationParser {
    private static final Pattern FORM = Pattern.compile(
            "(?:(?<days>\\d+)d)?(?:(?<hours>\\d+)h)?(?:(?<minutes>\\d+)m(?!s))?(?:(?<seconds>\\d+)s)?(?:(?<millis>\\d+)ms)?");

    private DurationParser() {}

    public static DurationText parse(String text) {
        var parts = FORM.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return new Malformed(text);
        }
        try {
            return new Parsed(text, duration(parts));
        } catch (ArithmeticException | NumberFormatException tooLong) {
            return new Malformed(text);
        }
    }

    private static Duration duration(Matcher parts) {
        var duration = Duration.ofDays(number(parts, "days"))
                .plusHours(number(parts, "hours"))
                .plusMinutes(number(parts, "minutes"))
                .plusSeconds(number(parts, "seconds"))
                .plusMillis(number(parts, "millis"));
        // The runtime counts in nanoseconds, so reject a duration that overflows them.
        return Duration.ofNanos(duration.toNanos());
    }

    private static long number(Matcher parts, String unit) {
        var digits = parts.group(unit);
        return digits == null ? 0 : Long.parseLong(digits);
    }
}
