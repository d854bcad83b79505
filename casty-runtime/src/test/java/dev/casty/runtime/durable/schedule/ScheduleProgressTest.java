package dev.casty.runtime.durable.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.schedule.Cron;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleProgressTest {
    private static final Instant START = Instant.parse("2027-03-01T00:00:30Z");
    private static final List<Cron> EXPRESSIONS = Stream.of("* * * * *", "*/7 * * * *", "30 2 * * *")
            .map(each -> Cron.parse(each, ZoneId.of("Europe/Berlin")))
            .toList();

    @Test
    void timesOnlyIncreaseWhateverTheClockAndTheExpressionDo() {
        Seeds.forEach(Depth.scaled(2_000), seed -> {
            var random = new SplittableRandom(seed);
            boolean catchesUp = random.nextBoolean();
            var progress = new ScheduleProgress();
            var now = START;
            var last = START;
            progress.observe(EXPRESSIONS.getFirst(), now);
            for (int step = 0; step < 50; step++) {
                now = now.plusSeconds(random.nextInt(-600, 1_200));
                var cron = EXPRESSIONS.get(random.nextInt(EXPRESSIONS.size()));
                progress.observe(cron, now);
                var due = progress.take(cron, catchesUp, now);
                if (due.isPresent()) {
                    assertThat(due.get()).isAfter(last).isBeforeOrEqualTo(now);
                    last = due.get();
                }
            }
        });
    }

    @Test
    void aJumpOfACenturyRunsOnlyTheLatestTime() {
        var cron = EXPRESSIONS.getFirst();
        var progress = new ScheduleProgress();
        progress.observe(cron, START);
        var later = START.plus(Duration.ofDays(36_500));

        assertThat(progress.take(cron, false, later)).contains(later.minusSeconds(30));
        assertThat(progress.take(cron, false, later)).isEmpty();
    }
}
