package dev.casty.schedule;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.regex.Pattern;

/** A field of a cron expression, and the syntax of values, ranges and steps that all fields share. */
enum CronField {
    MINUTE("minute", 0, 59),
    HOUR("hour", 0, 23),
    DAY("day of the month", 1, 31),
    MONTH("month", 1, 12),
    /** Both 0 and 7 are Sunday. */
    WEEKDAY("day of the week", 0, 7);

    private static final Pattern RANGE = Pattern.compile("(?:(\\*)|(\\w+)(?:-(\\w+))?)(?:/([0-9]{1,9}))?");
    private static final int ABBREVIATION_LENGTH = 3;

    private final String label;
    private final int min;
    private final int max;

    CronField(String label, int min, int max) {
        this.label = label;
        this.min = min;
        this.max = max;
    }

    long all() {
        return range("*");
    }

    /** Parses one item of a list, which must be in upper case, into a set in which bit n stands for the value n. */
    long range(String item) {
        var parts = RANGE.matcher(item);
        if (!parts.matches()) {
            throw new IllegalArgumentException("the " + label + " must be *, a value or a range, with an optional step"
                    + " as in 1-5/2, but was \"" + item + "\"");
        }
        boolean isAll = parts.group(1) != null;
        boolean hasStep = parts.group(4) != null;
        int first = isAll ? min : value(parts.group(2));
        int last = parts.group(3) != null ? value(parts.group(3)) : isAll || hasStep ? max : first;
        int step = hasStep ? step(Integer.parseInt(parts.group(4))) : 1;
        long set = 0;
        for (int each = first; each <= (last < first ? last + period() : last); each += step) {
            set |= 1L << (each > max ? each - period() : each);
        }
        return set;
    }

    /** Returns the number of distinct values, after which a range wraps around. */
    private int period() {
        return this == WEEKDAY ? max : max - min + 1;
    }

    private int step(int step) {
        if (step < 1 || step > period()) {
            throw new IllegalArgumentException("the step of the " + label + " must be between 1 and " + period()
                    + ", because the count begins again after " + max + ", but was " + step);
        }
        return step;
    }

    /** Parses a number or a name, which must be in upper case. */
    int value(String text) {
        int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : valueOfName(text);
        if (value < min || value > max) {
            var example = this == MONTH ? " or a name such as JAN" : this == WEEKDAY ? " or a name such as MON" : "";
            throw new IllegalArgumentException("the " + label + " must be between " + min + " and " + max + example
                    + ", but was \"" + text + "\"");
        }
        return value;
    }

    /** Returns -1 for an unknown name. */
    private int valueOfName(String text) {
        for (int value = 1; value <= max && (this == MONTH || this == WEEKDAY); value++) {
            var name =
                    this == MONTH ? Month.of(value).name() : DayOfWeek.of(value).name();
            if (text.length() >= ABBREVIATION_LENGTH && name.startsWith(text)) {
                return this == WEEKDAY ? value % period() : value;
            }
        }
        return -1;
    }
}
