package dev.casty.schedule;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;

/**
 * The local times that a cron expression matches. Each component is a set, in which bit n stands for the value n.
 *
 * @param days the days of the month, and {@link #LAST_DAY}
 * @param weekdays the occurrences of weekdays within a month; see {@link #occurrence}
 */
record CronPattern(long minutes, long hours, long days, long months, long weekdays) {
    static final CronPattern NONE = new CronPattern(0, 0, 0, 0, 0);
    static final long LAST_DAY = 1L;

    /** The occurrence of a weekday that is the last in its month. The others are numbered from 1. */
    static final int LAST = 0;

    static final int MAX_OCCURRENCE = 5;
    static final int DAYS_PER_WEEK = 7;

    private static final long EVERY_HOUR = CronField.HOUR.all();

    /** Within a century, dates and weekdays repeat after 28 years. */
    private static final LocalDate CYCLE_START = LocalDate.of(2000, 1, 1);

    private static final LocalDate CYCLE_END = CYCLE_START.plusYears(28);

    /** Returns the bit for an occurrence of a weekday. Both 0 and 7 are Sunday. */
    static long occurrence(int weekday, int number) {
        return 1L << (number * DAYS_PER_WEEK + weekday % DAYS_PER_WEEK);
    }

    /** Returns the bits for all occurrences of a weekday. */
    static long every(int weekday) {
        long all = 0;
        for (int number = 1; number <= MAX_OCCURRENCE; number++) {
            all |= occurrence(weekday, number);
        }
        return all;
    }

    boolean hasEveryHour() {
        return hours == EVERY_HOUR;
    }

    boolean restrictsBothDayFields() {
        boolean hasEveryDay = (days | LAST_DAY) == (CronField.DAY.all() | LAST_DAY);
        return !hasEveryDay
                && !IntStream.range(0, DAYS_PER_WEEK).allMatch(each -> (weekdays & every(each)) == every(each));
    }

    boolean matchesAnyDate() {
        return CYCLE_START.datesUntil(CYCLE_END).anyMatch(this::matches);
    }

    /** Returns the first matching minute after a time. Some date must match. */
    LocalDateTime next(LocalDateTime after) {
        var time = after.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        while (true) {
            if (!matches(time.toLocalDate())) {
                time = time.toLocalDate().plusDays(1).atStartOfDay();
            } else if (!has(hours, time.getHour()) || (minutes >>> time.getMinute()) == 0) {
                time = time.withMinute(0).plusHours(1);
            } else {
                return time.plusMinutes(Long.numberOfTrailingZeros(minutes >>> time.getMinute()));
            }
        }
    }

    private boolean matches(LocalDate date) {
        int day = date.getDayOfMonth();
        int daysLeft = date.lengthOfMonth() - day;
        int weekday = date.getDayOfWeek().getValue();
        long asWeekday = occurrence(weekday, Math.ceilDiv(day, DAYS_PER_WEEK))
                | (daysLeft < DAYS_PER_WEEK ? occurrence(weekday, LAST) : 0);
        return has(months, date.getMonthValue())
                && (has(days, day) || (daysLeft == 0 && (days & LAST_DAY) != 0))
                && (weekdays & asWeekday) != 0;
    }

    private static boolean has(long set, int value) {
        return (set & (1L << value)) != 0;
    }
}
