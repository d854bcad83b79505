package dev.casty.processor.cron;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.SUNDAY;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.schedule.Cron;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@link Cron#next} with an oracle that reads a wall clock once a minute, and parses nothing. */
class CronClockChangeTest {
    private static final Instant FROM = Instant.parse("2027-01-01T00:00:00Z");
    private static final Instant TO = Instant.parse("2028-01-01T00:00:00Z");

    /** How long before and after each clock change the two are compared. */
    private static final Duration MARGIN = Duration.ofHours(Depth.of(2, 3, 26));

    private static final List<Rule> RULES = List.of(
            new Rule("* * * * *", true, time -> true),
            new Rule("*/20 0-23 * * *", true, time -> time.getMinute() % 20 == 0),
            new Rule("45 * * * SUN", true, time -> time.getMinute() == 45 && time.getDayOfWeek() == SUNDAY),
            new Rule("@daily", false, time -> isAt(time, 0, 0)),
            new Rule("30 2 * * *", false, time -> isAt(time, 2, 30)),
            new Rule("0 1,3 * * *", false, time -> isAt(time, 1, 0) || isAt(time, 3, 0)),
            new Rule("15 */2 * * *", false, time -> time.getMinute() == 15 && time.getHour() % 2 == 0),
            new Rule("* 23-2 * * *", false, time -> time.getHour() == 23 || time.getHour() <= 2),
            new Rule(
                    "59 23 * * FRI-SUN",
                    false,
                    time -> isAt(time, 23, 59) && time.getDayOfWeek().compareTo(FRIDAY) >= 0),
            new Rule(
                    "0 2 * * SUNL",
                    false,
                    time -> isAt(time, 2, 0)
                            && time.getDayOfWeek() == SUNDAY
                            && time.plusWeeks(1).getMonth() != time.getMonth()));

    private record Rule(String expression, boolean followsElapsedTime, Predicate<LocalDateTime> matches) {}

    private static boolean isAt(LocalDateTime time, int hour, int minute) {
        return time.getHour() == hour && time.getMinute() == minute;
    }

    @Test
    void nextAgreesWithTheOracleAtEveryClockChangeOfAYearInAllZones() {
        var zones =
                ZoneId.getAvailableZoneIds().stream().sorted().map(ZoneId::of).toList();
        int changes = 0;
        long comparisons = 0;
        for (var zone : zones) {
            for (var change : changesIn(zone)) {
                changes++;
                for (var rule : RULES) {
                    comparisons += compare(rule, zone, change.minus(MARGIN), change.plus(MARGIN));
                }
            }
        }

        System.out.println(zones.size() + " zones, " + changes + " clock changes, " + comparisons + " comparisons");
        assertThat(changes).isGreaterThan(100);
    }

    @Test
    void aSkippedTimeRunsWhenTheGapEndsAndARepeatedOneRunsOnce() {
        var cron = Cron.parse("30 2 * * *", ZoneId.of("Europe/Berlin"));

        assertThat(cron.next(Instant.parse("2027-03-27T12:00:00Z"))).isEqualTo("2027-03-28T01:00:00Z");
        assertThat(cron.next(Instant.parse("2027-10-30T12:00:00Z"))).isEqualTo("2027-10-31T00:30:00Z");
        assertThat(cron.next(Instant.parse("2027-10-31T00:30:00Z"))).isEqualTo("2027-11-01T01:30:00Z");
    }

    private static List<Instant> changesIn(ZoneId zone) {
        var rules = zone.getRules();
        return Stream.iterate(
                        rules.nextTransition(FROM),
                        each -> each != null && each.getInstant().isBefore(TO),
                        each -> rules.nextTransition(each.getInstant()))
                .map(ZoneOffsetTransition::getInstant)
                .toList();
    }

    /** Asks for the next time from every minute of the period, and returns how often it asked. */
    private static int compare(Rule rule, ZoneId zone, Instant start, Instant end) {
        var cron = Cron.parse(rule.expression(), zone);
        var due = dueTimes(rule, zone, start, end);
        int passed = 0;
        int comparisons = 0;
        for (var now = start; now.isBefore(end); now = now.plus(1, MINUTES)) {
            if (passed < due.size() && due.get(passed).equals(now)) {
                passed++;
            }
            var next = cron.next(now);
            if (passed < due.size() ? !next.equals(due.get(passed)) : !next.isAfter(end)) {
                fail("%s after %s was %s, but the times until %s are %s", cron, now, next, end, due);
            }
            comparisons++;
        }
        return comparisons;
    }

    /** A rule in local time is due when the clock first reaches or passes a matching time. */
    private static List<Instant> dueTimes(Rule rule, ZoneId zone, Instant start, Instant end) {
        var due = new ArrayList<Instant>();
        var reached = LocalDateTime.ofInstant(start, zone);
        for (var now = start.plus(1, MINUTES); !now.isAfter(end); now = now.plus(1, MINUTES)) {
            var shown = LocalDateTime.ofInstant(now, zone);
            boolean hasPassedMatch = false;
            while (reached.isBefore(shown)) {
                reached = reached.plusMinutes(1);
                hasPassedMatch |= rule.matches().test(reached);
            }
            if (rule.followsElapsedTime() ? rule.matches().test(shown) : hasPassedMatch) {
                due.add(now);
            }
        }
        return due;
    }
}
