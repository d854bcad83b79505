package dev.casty.tests.pool;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.MailboxFullException;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.shared.CounterRef;
import dev.casty.tests.shared.Figures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PoolsTest {
    private static void simulate(Consumer<Simulation> test) {
        Seeds.forEach(
                8,
                seed -> Simulation.run(
                        seed, new MemoryJournal(), sim -> test.accept(sim.provide(Worker.Setup.class, () -> {}))));
    }

    private static WorkerPool pool(Simulation sim) {
        return WorkerPool.of(sim.system());
    }

    private static void occupy(Simulation sim, int workers, Duration time) {
        for (int i = 0; i < workers; i++) {
            pool(sim).send().perform(ctx -> Sleeper.sleep(ctx, time));
        }
        sim.runUntilIdle();
    }

    @Test
    void jobsAreHandedOutInOrderAndASlowOneBlocksNoOther() {
        simulate(sim -> {
            occupy(sim, Worker.SIZE - 1, ofSeconds(4));
            var done = new ArrayList<Integer>();
            IntStream.range(0, 20).forEach(job -> pool(sim).send().perform(ctx -> done.add(job) ? job : -1));
            sim.runUntilIdle();

            assertThat(done).isEqualTo(IntStream.range(0, 20).boxed().toList());
        });
    }

    @Test
    void aWorkerWithAMessageOfItsOwnIsNotFree() {
        simulate(sim -> {
            pool(sim).perform(ctx -> {
                ctx.schedule(ofMillis(1), new WorkerOp.Perform(own -> Sleeper.sleep(own, ofSeconds(4))));
                return 0;
            });
            sim.advance(ofMillis(10));

            assertThat(pool(sim).perform(ctx -> 7)).isEqualTo(7);
            assertThat(sim.now()).isLessThan(ofSeconds(1));
        });
    }

    @Test
    void aRetriedHandlerChangesNothingThroughABusyPool() {
        simulate(sim -> {
            occupy(sim, Worker.SIZE, ofSeconds(1));
            ForemanRef.of(sim.system()).remindToAsk();
            sim.advance(ofMinutes(5));

            assertThat(CounterRef.of(sim.system(), "changes").count()).isZero();
            assertThat(sim.system().inspector().stuckEffects()).isNotEmpty();
        });
    }

    @Test
    void aDurableSendersJobWaitsForItsCommit() {
        simulate(sim -> {
            var foreman = ForemanRef.of(sim.system());
            foreman.order(false);
            assertThatThrownBy(() -> foreman.order(true)).hasMessageContaining("failed after the send");
            sim.advance(ofSeconds(5));

            assertThat(CounterRef.of(sim.system(), "orders").count()).isEqualTo(1);
        });
    }

    @Test
    void aWorkerThatAsksItsCallerFailsAtOnce() {
        simulate(sim -> {
            occupy(sim, Worker.SIZE, ofSeconds(1));

            assertThatThrownBy(() -> ForemanRef.of(sim.system()).askBack()).hasMessageContaining("deadlock");
            assertThat(sim.now()).isLessThan(ofSeconds(2));
        });
    }

    @Test
    void aFullPoolRejectsFurtherJobs() {
        simulate(sim -> {
            occupy(sim, Worker.SIZE + Worker.QUEUE, ofSeconds(1));

            assertThatThrownBy(() -> pool(sim).send().perform(ctx -> 0))
                    .isInstanceOf(MailboxFullException.class)
                    .hasMessageContaining("/pool:workers");
            assertThat(Figures.sum(sim.system(), "casty.pool.busy")).isEqualTo(Worker.SIZE);
            assertThat(Figures.sum(sim.system(), "casty.pool.queued")).isEqualTo(Worker.QUEUE);
            assertThat(sim.system().inspector().system().classes()).allMatch(each -> each.waiting() == 0);
        });
    }

    @Test
    void asksThatHaveTimedOutAreSkipped() {
        simulate(sim -> {
            var started = new AtomicInteger();
            var replies = new ArrayList<CompletableFuture<Integer>>();
            for (int i = 0; i < 40; i++) {
                var job = new WorkerOp.Perform(ctx -> started.incrementAndGet() + Sleeper.sleep(ctx, ofSeconds(1)));
                replies.add(pool(sim).askAsync(job, ofMillis(500)));
            }
            sim.advance(ofMinutes(1));

            assertThat(replies).allMatch(CompletableFuture::isCompletedExceptionally);
            assertThat(started).hasValue(Worker.SIZE);
        });
    }

    @Test
    void aRefusalReachesTheCallerUnwrapped() {
        simulate(sim -> assertThatThrownBy(() -> pool(sim).perform(ctx -> {
                    throw new Worker.Rejected("too large");
                }))
                .isInstanceOf(Worker.Rejected.class));
    }

    @Test
    void aWorkerThatGivesUpOrStopsIsReplaced() {
        simulate(sim -> {
            sim.poolSize("workers", 1);
            for (int i = 0; i < 10; i++) {
                pool(sim).send().perform(ctx -> {
                    throw new IllegalStateException("broken");
                });
            }
            pool(sim).send().perform(ctx -> {
                ctx.stop();
                return 0;
            });

            assertThat(pool(sim).perform(ctx -> 7)).isEqualTo(7);
        });
    }

    @Test
    void aWorkerThatCannotStartFailsOneJobWithTheCause() {
        simulate(sim -> {
            var isBroken = new AtomicBoolean(true);
            sim.provide(Worker.Setup.class, () -> {
                if (isBroken.get()) {
                    throw new IllegalStateException("no license");
                }
            });
            assertThatThrownBy(() -> pool(sim).perform(ctx -> 7)).hasStackTraceContaining("no license");

            isBroken.set(false);

            assertThat(pool(sim).perform(ctx -> 7)).isEqualTo(7);
        });
    }

    @Test
    void aWorkerMayNotStash() {
        simulate(sim -> assertThatThrownBy(() -> pool(sim).perform(ctx -> {
                    ctx.stash();
                    return 0;
                }))
                .hasMessageContaining("it is a @Pool"));
    }

    @Test
    void theQueueDrainsAtShutdown() {
        simulate(sim -> {
            var done = new AtomicInteger();
            for (int i = 0; i < 30; i++) {
                pool(sim).send().perform(ctx -> Sleeper.sleep(ctx, ofMillis(100)) + done.incrementAndGet());
            }

            sim.restart();

            assertThat(done).hasValue(30);
        });
    }

    @Test
    void jobsDieWithTheProcess() {
        simulate(sim -> {
            occupy(sim, Worker.SIZE, ofSeconds(1));
            var done = new AtomicInteger();
            pool(sim).send().perform(ctx -> done.incrementAndGet());

            sim.crash();
            sim.advance(ofMinutes(1));

            assertThat(done).hasValue(0);
            assertThat(pool(sim).perform(ctx -> done.incrementAndGet())).isEqualTo(1);
        });
    }
}
