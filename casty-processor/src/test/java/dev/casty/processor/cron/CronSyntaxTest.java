package dev.casty.processor.cron;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.depth.Depth;
import dev.casty.schedule.Cron;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cron parser, which the processor shares with the runtime. */
class CronSyntaxTest {
    /** A Friday. */
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private static final List<String> TOKENS =
            List.of("* * ? , - / # L W 0 1 2 5 7 12 31 60 99999999999 MON fri Feb @daily TZ= \t \0 ß ٣".split(" ", -1));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        * * * * *                        | 2027-01-01T00:01 2027-01-01T00:02
        */25 * * * *                     | 2027-01-01T00:25 2027-01-01T00:50 2027-01-01T01:00
        50/5 3 * * *                     | 2027-01-01T03:50 2027-01-01T03:55 2027-01-02T03:50
        0,30 9-17/2 * JAN-MAR MON-FRI    | 2027-01-01T09:00 2027-01-01T09:30 2027-01-01T11:00
        05 23-1 * * *                    | 2027-01-01T00:05 2027-01-01T01:05 2027-01-01T23:05
        0 0 * * FRI-MON                  | 2027-01-02T00:00 2027-01-03T00:00 2027-01-04T00:00 2027-01-08T00:00
        0 0 * * SAT-TUE/2                | 2027-01-02T00:00 2027-01-04T00:00 2027-01-09T00:00
        0 0 * * 0                        | 2027-01-03T00:00 2027-01-10T00:00
        0 0 * * 7                        | 2027-01-03T00:00 2027-01-10T00:00
        0 0 ? * TUESDAY                  | 2027-01-05T00:00 2027-01-12T00:00
        0 0 1 DEC-FEB ?                  | 2027-02-01T00:00 2027-12-01T00:00 2028-01-01T00:00
        0 0 1 APRIL,JUL *                | 2027-04-01T00:00 2027-07-01T00:00
        0 0 31 * *                       | 2027-01-31T00:00 2027-03-31T00:00 2027-05-31T00:00
        0 0 15,L * *                     | 2027-01-15T00:00 2027-01-31T00:00 2027-02-15T00:00 2027-02-28T00:00
        0 0 L 2 *                        | 2027-02-28T00:00 2028-02-29T00:00
        0 0 29 2 *                       | 2028-02-29T00:00 2032-02-29T00:00
        0 0 * * FRIL                     | 2027-01-29T00:00 2027-02-26T00:00
        0 0 * * 7L                       | 2027-01-31T00:00 2027-02-28T00:00
        0 0 * * MON#1                    | 2027-01-04T00:00 2027-02-01T00:00
        0 0 * FEB MON#5                  | 2044-02-29T00:00 2072-02-29T00:00 2112-02-29T00:00
        0 0 1-31 * MON                   | 2027-01-04T00:00 2027-01-11T00:00
        0 0 2 * 0-6                      | 2027-01-02T00:00 2027-02-02T00:00
        @hourly                          | 2027-01-01T01:00 2027-01-01T02:00
        @daily                           | 2027-01-02T00:00 2027-01-03T00:00
        @weekly                          | 2027-01-03T00:00 2027-01-10T00:00
        @monthly                         | 2027-02-01T00:00 2027-03-01T00:00
        @yearly                          | 2028-01-01T00:00 2029-01-01T00:00
        """)
    void eachFormMatchesItsTimesInAnyLetterCase(String expression, String times) {
        var expected = Stream.of(times.split(" ", -1))
                .map(each -> Instant.parse(each + ":00Z"))
                .toList();
        var cron = Cron.parse(expression, UTC);

        assertThat(Stream.iterate(cron.next(START), cron::next).limit(expected.size()))
                .containsExactlyElementsOf(expected);
        assertThat(Cron.parse(expression.toLowerCase(Locale.ROOT), UTC)).isEqualTo(cron);
        assertThat(Cron.parse(expression.toUpperCase(Locale.ROOT), UTC)).isEqualTo(cron);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                    | but has 0
        * * * *               | must have five fields
        60 * * * *            | the minute must be between 0 and 59, but was "60"
        * 24 * * *            | the hour must be between 0 and 23
        * * 0 * *             | the day of the month must be between 1 and 31
        * * 15W * *           | the day of the month must be between 1 and 31
        * * * 13 *            | the month must be between 1 and 12 or a name such as JAN
        * * * MON *           | the month must be
        * * * * 8             | the day of the week must be between 0 and 7 or a name such as MON
        * * * * MO            | the day of the week must be
        * * * * MON#6         | the number after # must be between 1 and 5
        */0 * * * *           | the step of the minute must be between 1 and 60
        */90 * * * *          | the step of the minute must be between 1 and 60
        1,,2 * * * *          | the minute must be *, a value or a range
        1- * * * *            | the minute must be *, a value or a range
        0 0 13 * FRI          | restricts both
        0 0 L * MON           | restricts both
        0 0 30 2 *            | no date matches it
        0 0 31 APR,JUN *      | no date matches it
        @reboot               | the only macros are
        TZ=UTC 0 0 * * *      | the zone is a separate setting
        """)
    void aMistakeIsExplained(String expression, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cron.parse(expression, UTC))
                .withMessageContainingAll("\"" + expression + "\"", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 30 2 * * MON-FRI    | no seconds, so write "30 2 * * MON-FRI"
        0 */5 * * * *         | no seconds, so write "*/5 * * * *"
        0 0 9 * * 1-5         | no seconds, so write "0 9 * * 1-5"
        0 0 12 * * ?          | no seconds, so write "0 12 * * *"
        0 15 10 ? * 6#3       | "15 10 * * 6#3" if it comes from Spring, or "15 10 * * 5#3" if it comes from Quartz, where 1 is Sunday
        0 15 10 ? * 2-6 2027  | no seconds or years, so write "15 10 * * 1-5"
        0 18 ? * 2-6 *        | no years, so write "0 18 * * 1-5"
        """)
    void anotherDialectIsRejectedWithTheCorrectedExpression(String expression, String correction) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cron.parse(expression, UTC))
                .withMessageEndingWith(correction);
    }

    @Test
    void anyWhitespaceSeparatesFields() {
        assertThat(Cron.parse(" 30\t2  *\u00a0* mon\n", UTC).expression()).isEqualTo("30 2 * * mon");
    }

    @Test
    void expressionsAreEqualIfTheyMatchTheSameValuesInTheSameZone() {
        assertThat(Cron.parse("@weekly", UTC))
                .isEqualTo(Cron.parse("0 0 ? 1-12 7", UTC))
                .hasSameHashCodeAs(Cron.parse("0 0 ? 1-12 7", UTC))
                .isNotEqualTo(Cron.parse("@weekly", ZoneId.of("Asia/Tokyo")));
    }

    @Test
    void theNextTimeIsStrictlyLater() {
        var daily = Cron.parse("@daily", UTC);

        assertThat(daily.next(START.minusNanos(1))).isEqualTo(START);
        assertThat(daily.next(START)).isEqualTo("2027-01-02T00:00:00Z");
        assertThat(Cron.NEVER.next(START)).isEqualTo(Instant.MAX);
    }

    @Test
    void randomTextIsRejectedAsAnIllegalArgumentOrHasANextTime() {
        var random = new SplittableRandom(1);
        var accepted = Stream.generate(() -> randomExpression(random))
                .limit(Depth.of(5_000, 20_000, 200_000))
                .flatMap(each -> parse(each).stream())
                .toList();

        assertThat(accepted).hasSizeGreaterThan(100).allSatisfy(each -> {
            assertThat(each.next(START)).isAfter(START);
            assertThat(Cron.parse(each.expression(), UTC)).isEqualTo(each);
        });
    }

    /** Most fields are a star, because the parser stops at the first invalid one. */
    private static String randomExpression(SplittableRandom random) {
        return Stream.generate(() -> random.nextInt(3) == 0 ? randomField(random) : "*")
                .limit(random.nextBoolean() ? 5 : random.nextInt(9))
                .collect(Collectors.joining(" "));
    }

    private static String randomField(SplittableRandom random) {
        return random.ints(random.nextInt(1, 5), 0, TOKENS.size())
                .mapToObj(TOKENS::get)
                .collect(Collectors.joining());
    }

    private static Optional<Cron> parse(String expression) {
        try {
            return Optional.of(Cron.parse(expression, UTC));
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("the cron expression ").hasMessageNotContaining("For input string");
            return Optional.empty();
        }
    }
}
