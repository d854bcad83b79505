package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Searches for lost wake-ups in many short rounds, whose tasks randomly resubmit themselves, block, compute and yield.
 * Each round starts on an idle pool, so it exercises parking and waking. A lost task makes its round time out.
 * {@code -Dcasty.seed} repeats a run.
 */
@Timeout(600)
class WorkerPoolStressTest {
    private static final Duration TIME = Duration.ofMillis(Depth.scaled(4_000));
    private static final long SEED = Seeds.first();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void noTaskIsLostWhateverTasksDo() throws InterruptedException {
        var random = new SplittableRandom(SEED);
        var pool = new WorkerPool("stress", 2);
        long end = System.nanoTime() + TIME.toNanos();
        long steps = 0;
        int rounds = 0;
        try {
            for (; System.nanoTime() < end; rounds++) {
                var round = new Round(pool, random.split());
                round.begin();
                steps += round.await(rounds);
                if (random.nextInt(4) == 0) {
                    LockSupport.parkNanos(random.nextInt(3_000_000)); // let the workers park, or almost
                }
            }
        } finally {
            pool.shutdown();
        }
        System.out.printf("seed %d: %,d rounds, %,d steps%n", SEED, rounds, steps);
    }

    /** A random number of tasks, each with a random number of steps. */
    private static final class Round {
        private final WorkerPool pool;
        private final SplittableRandom random;
        private final int tasks;
        private final CountDownLatch done;
        private final AtomicLong steps = new AtomicLong();

        Round(WorkerPool pool, SplittableRandom random) {
            this.pool = pool;
            this.random = random;
            tasks = 1 + random.nextInt(1 << random.nextInt(8));
            done = new CountDownLatch(tasks);
        }

        void begin() {
            for (int i = 0; i < tasks; i++) {
                pool.execute(new RandomTask(this, random.split(), 1 + random.nextInt(20)));
                if (random.nextInt(8) == 0) {
                    LockSupport.parkNanos(random.nextInt(100_000));
                }
            }
        }

        long await(int number) throws InterruptedException {
            assertThat(done.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                    .as("seed %d, round %d: %d of %d tasks are forgotten", SEED, number, done.getCount(), tasks)
                    .isTrue();
            return steps.get();
        }
    }

    /** A task with remaining steps. Like an actor, it is never submitted twice at the same time. */
    private static final class RandomTask implements Task {
        private final Round round;
        private final SplittableRandom random;
        private final AtomicInteger running = new AtomicInteger();
        private int left;

        RandomTask(Round round, SplittableRandom random, int steps) {
            this.round = round;
            this.random = random;
            left = steps;
        }

        @Override
        public void run() {
            if (running.getAndIncrement() != 0) {
                throw new AssertionError("two at a time");
            }
            round.steps.incrementAndGet();
            act();
            running.decrementAndGet();
            if (--left <= 0) {
                round.done.countDown();
            } else {
                resubmit();
            }
        }

        private void act() {
            switch (random.nextInt(20)) {
                case 0 -> round.pool.park(random.nextInt(200_000));
                case 1 -> LockSupport.parkNanos(random.nextInt(100_000));
                // long enough for the monitor to notice
                case 2 -> LockSupport.parkNanos(1_000_000 + random.nextInt(2_000_000));
                case 3 -> Thread.yield();
                case 4 -> compute(random.nextInt(50_000));
                case 5 -> compute(random.nextInt(20) == 0 ? 3_000_000 : 0);
                default -> {}
            }
        }

        private static void compute(int nanos) {
            long end = System.nanoTime() + nanos;
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
        }

        private void resubmit() {
            switch (random.nextInt(8)) {
                case 0 -> Thread.ofVirtual().start(() -> round.pool.execute(this));
                case 1 ->
                    Thread.ofVirtual().start(() -> {
                        LockSupport.parkNanos(random.nextInt(100_000));
                        round.pool.execute(this);
                    });
                case 2, 3, 4 -> round.pool.executeLater(this);
                default -> round.pool.execute(this);
            }
        }
    }
}
