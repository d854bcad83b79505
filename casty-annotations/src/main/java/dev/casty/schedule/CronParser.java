package dev.casty.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses a cron expression, and explains how to correct one from another dialect. */
final class CronParser {
    private static final int FIELDS = 5;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern OCCURRENCE = Pattern.compile("(\\w+)#([0-9])|([0-9]|[A-Z]{3,})L");

    /** A weekday's number, as opposed to a step or an occurrence. */
    private static final Pattern WEEKDAY_NUMBER = Pattern.compile("(?<![/#0-9])[1-7](?![0-9])");

    private static final Map<String, String> MACROS = Map.of(
            "@HOURLY", "0 * * * *",
            "@DAILY", "0 0 * * *",
            "@MIDNIGHT", "0 0 * * *",
            "@WEEKLY", "0 0 * * SUN",
            "@MONTHLY", "0 0 1 * *",
            "@YEARLY", "0 0 1 1 *",
            "@ANNUALLY", "0 0 1 1 *");

    private CronParser() {}

    static String normalize(String expression) {
        return SPACES.matcher(expression).replaceAll(" ").strip();
    }

    static CronPattern parse(String expression) {
        var text = normalize(expression);
        try {
            return parseFields(fieldsOf(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the cron expression \"" + text + "\" is invalid: " + e.getMessage());
        }
    }

    private static List<String> fieldsOf(String text) {
        var upper = text.toUpperCase(Locale.ROOT);
        if (upper.startsWith("@") && !MACROS.containsKey(upper)) {
            throw new IllegalArgumentException("the only macros are @hourly, @daily, @weekly, @monthly and @yearly");
        } else if (upper.matches("(CRON_)?TZ=.*")) {
            throw new IllegalArgumentException("the zone is a separate setting, so remove it from the expression");
        }
        var fields = List.of(MACROS.getOrDefault(upper, upper).split(" ", -1));
        if (fields.size() != FIELDS) {
            throw new IllegalArgumentException(
                    "it must have five fields (minute, hour, day of the month, month, day of the week), but has "
                            + (text.isEmpty() ? 0 : fields.size()) + correction(fields));
        }
        return fields;
    }

    private static CronPattern parseFields(List<String> fields) {
        var pattern = new CronPattern(
                list(fields.get(0), CronField.MINUTE::range),
                list(fields.get(1), CronField.HOUR::range),
                list(anyAsStar(fields.get(2)), CronParser::days),
                list(fields.get(3), CronField.MONTH::range),
                list(anyAsStar(fields.get(4)), CronParser::weekdays));
        if (pattern.restrictsBothDayFields()) {
            throw new IllegalArgumentException("it restricts both the day of the month and the day of the week, which"
                    + " means \"either\" in some dialects and \"both\" in others. Set one of them to *; the first"
                    + " Monday of a month is MON#1");
        } else if (!pattern.matchesAnyDate()) {
            throw new IllegalArgumentException("no date matches it");
        }
        return pattern;
    }

    private static String anyAsStar(String field) {
        return field.equals("?") ? "*" : field;
    }

    private static long list(String field, ToLongFunction<String> item) {
        return Stream.of(field.split(",", -1)).mapToLong(item).reduce(0, (some, more) -> some | more);
    }

    private static long days(String item) {
        return item.equals("L") ? CronPattern.LAST_DAY : CronField.DAY.range(item);
    }

    private static long weekdays(String item) {
        var occurrence = OCCURRENCE.matcher(item);
        if (occurrence.matches()) {
            return occurrence(occurrence);
        }
        long set = CronField.WEEKDAY.range(item);
        return IntStream.rangeClosed(0, CronPattern.DAYS_PER_WEEK)
                .filter(each -> (set & (1L << each)) != 0)
                .mapToLong(CronPattern::every)
                .reduce(0, (some, more) -> some | more);
    }

    private static long occurrence(Matcher parts) {
        if (parts.group(3) != null) {
            return CronPattern.occurrence(CronField.WEEKDAY.value(parts.group(3)), CronPattern.LAST);
        }
        int number = Integer.parseInt(parts.group(2));
        if (number < 1 || number > CronPattern.MAX_OCCURRENCE) {
            throw new IllegalArgumentException("the number after # must be between 1 and 5, but was " + number);
        }
        return CronPattern.occurrence(CronField.WEEKDAY.value(parts.group(1)), number);
    }

    // ---- other dialects

    /**
     * Spring and Quartz begin with the second. Quartz and AWS may end with the year, and count weekdays from Sunday as
     * 1.
     */
    private static String correction(List<String> fields) {
        if (fields.size() != FIELDS + 1 && fields.size() != FIELDS + 2) {
            return "";
        }
        var withoutSecond = fields.subList(1, FIELDS + 1);
        var withoutYear = fields.subList(0, FIELDS);
        if (isValid(withoutSecond)) {
            return ". There are no seconds" + (fields.size() == FIELDS + 1 ? "" : " or years") + ", so write "
                    + readings(withoutSecond, fields.size() == FIELDS + 1);
        }
        return isValid(withoutYear) ? ". There are no years, so write " + readings(withoutYear, false) : "";
    }

    private static String readings(List<String> fields, boolean mayBeOfSpring) {
        var shifted = new ArrayList<>(fields);
        shifted.set(
                FIELDS - 1,
                WEEKDAY_NUMBER
                        .matcher(fields.getLast())
                        .replaceAll(each -> String.valueOf(Integer.parseInt(each.group()) - 1)));
        if (!mayBeOfSpring || shifted.equals(fields)) {
            return quoted(shifted);
        }
        // Quartz requires a question mark in one of the day fields.
        return fields.contains("?")
                ? quoted(fields) + " if it comes from Spring, or " + quoted(shifted)
                        + " if it comes from Quartz, where 1 is Sunday"
                : quoted(fields);
    }

    private static String quoted(List<String> fields) {
        return fields.stream().map(CronParser::anyAsStar).collect(Collectors.joining(" ", "\"", "\""));
    }

    private static boolean isValid(List<String> fields) {
        try {
            parseFields(fields);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
