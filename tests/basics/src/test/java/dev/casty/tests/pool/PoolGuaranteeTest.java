package dev.casty.tests.pool;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the guarantee of pools with failing workers and a shutdown. */
class PoolGuaranteeTest {
    private static final int JOBS = 40;
    private static final Duration PATIENCE = Duration.ofHours(1);

    /** Counts the runs of each job, and the handlers that run at once. */
    private static final class Tally {
        final AtomicIntegerArray runs;
        final AtomicInteger running = new AtomicInteger();
        final AtomicInteger peak = new AtomicInteger();

        Tally(int jobs) {
            runs = new AtomicIntegerArray(jobs);
        }

        Worker.Task task(int job, int ending, Consumer<WorkerContext> work) {
            return ctx -> {
                runs.incrementAndGet(job);
                peak.accumulateAndGet(running.incrementAndGet(), Math::max);
                try {
                    work.accept(ctx);
                } finally {
                    running.decrementAndGet();
                }
                switch (ending) {
                    case 0 -> throw new IllegalStateException("broken");
                    case 1 -> throw new Worker.Rejected("refused");
                    case 2 -> ctx.stop();
                    default -> {}
                }
                return job;
            };
        }

        void check(List<CompletableFuture<Integer>> replies) {
            assertThat(peak.get()).isBetween(1, Worker.SIZE);
            for (int job = 0; job < replies.size(); job++) {
                var reply = replies.get(job);
                assertThat(reply).isDone();
                if (reply.isCompletedExceptionally()) {
                    assertThat(reply.exceptionNow()).isNotInstanceOf(AskTimeoutException.class);
                    assertThat(runs.get(job)).isLessThan(2);
                } else {
                    assertThat(reply.resultNow()).isEqualTo(job);
                    assertThat(runs.get(job)).isEqualTo(1);
                }
            }
        }
    }

    @Test
    void eachJobHasOneOutcomeAndNoneWaitsBesideAnIdleWorker() {
        Seeds.forEach(Depth.scaled(1_000), seed -> Simulation.run(seed, PoolGuaranteeTest::runJobs));
    }

    private static void runJobs(Simulation sim) {
        var chance = sim.chance();
        sim.provide(Worker.Setup.class, () -> {});
        var pool = WorkerPool.of(sim.system());
        var tally = new Tally(JOBS);
        var replies = new ArrayList<CompletableFuture<Integer>>();
        // Long jobs are still queued at the shutdown's deadline.
        var longest = chance.oneOf(ofMillis(100), ofMillis(4_900));
        for (int job = 0; job < JOBS; job++) {
            var time = chance.upTo(longest).plusMillis(1);
            var task = tally.task(job, chance.upTo(5), ctx -> Sleeper.sleep(ctx, time));
            replies.add(pool.askAsync(new WorkerOp.Perform(task), PATIENCE));
            if (chance.sometimes()) {
                sim.advance(chance.upTo(ofMillis(200)));
                long open = replies.stream().filter(each -> !each.isDone()).count();
                assertThat(tally.running).hasValue((int) Math.min(open, Worker.SIZE));
            } else {
                sim.runPartly();
            }
        }

        sim.restart();

        tally.check(replies);
    }

    @Test
    void itHoldsOnRealThreads() throws InterruptedException {
        int jobs = Depth.scaled(100_000);
        var tally = new Tally(jobs);
        var replies = new ArrayList<CompletableFuture<Integer>>();
        var space = new Semaphore(Worker.QUEUE);
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .holdBackgroundWork()
                .provide(Worker.Setup.class, () -> {})
                .build()) {
            var pool = WorkerPool.of(system);
            for (int job = 0; job < jobs; job++) {
                space.acquire();
                var task = tally.task(job, job % 499, ctx -> {});
                replies.add(pool.askAsync(new WorkerOp.Perform(task), PATIENCE));
                var _ = replies.getLast().whenComplete((reply, failure) -> space.release());
            }
            space.acquire(Worker.QUEUE);
        }

        tally.check(replies);
        assertThat(IntStream.range(0, jobs).map(tally.runs::get).sum()).isEqualTo(jobs);
    }
}
