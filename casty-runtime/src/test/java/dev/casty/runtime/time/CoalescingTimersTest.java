package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.runtime.manual.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoalescingTimersTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final ManualTime time = new ManualTime();
    private final CoalescingTimers timers = new CoalescingTimers(time, time, Runnable::run);
    private final List<Integer> ran = new ArrayList<>();

    @Test
    void aTaskRunsOnceWithinATickOfItsDeadlineUnlessItIsCancelled() {
        Seeds.forEach(Depth.scaled(20), seed -> {
            var random = new SplittableRandom(seed);
            var handles = new ArrayList<Cancellable>();
            var pending = new HashSet<Integer>();
            for (int i = 0; i < 2_000; i++) {
                int id = i;
                long delay = random.nextLong(SECOND_NANOS / 10);
                long deadline = time.nanoTime() + delay;
                pending.add(id);
                handles.add(timers.schedule(delay, () -> {
                    assertThat(pending.remove(id)).isTrue();
                    assertThat(time.nanoTime() - deadline).isBetween(0L, CoalescingTimers.TICK_NANOS);
                }));
                int cancelled = random.nextInt(handles.size());
                handles.get(cancelled).cancel();
                pending.remove(cancelled);
                time.advance(Duration.ofNanos(random.nextLong(400_000)));
            }

            time.advance(Duration.ofSeconds(1));

            assertThat(pending).isEmpty();
        });
    }

    @Test
    void aGroupSharesOneTimerUntilAllItsTasksAreCancelled() {
        var handles = Stream.generate(() -> timers.schedule(SECOND_NANOS, () -> {}))
                .limit(2 * CoalescingTimers.MAX_GROUP_SIZE + 1)
                .toList();
        assertThat(time.pending()).isEqualTo(3);

        handles.forEach(Cancellable::cancel);

        assertThat(time.pending()).isZero();
    }

    @Test
    void aTaskDoesNotJoinAGroupWhoseTimerWasCancelled() {
        timers.schedule(SECOND_NANOS, () -> ran.add(1)).cancel();
        timers.schedule(SECOND_NANOS, () -> ran.add(2));

        time.advance(Duration.ofSeconds(2));

        assertThat(ran).containsExactly(2);
    }

    @Test
    void theLongestDelayDoesNotOverflow() {
        timers.schedule(Long.MAX_VALUE, () -> ran.add(1));

        time.advance(Duration.ofDays(365));

        assertThat(ran).isEmpty();
    }
}
