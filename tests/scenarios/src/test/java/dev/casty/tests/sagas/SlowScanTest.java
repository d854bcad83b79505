package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.inspect.SagaOverview;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A scan of all states survives a journal that is slow or fails briefly, and reports one that keeps failing. */
class SlowScanTest {
    private static final int SAGAS = 5;

    /** The futures for which the next reads wait. */
    private final Queue<CompletableFuture<Boolean>> obstacles = new ArrayDeque<>();

    private void simulate(Consumer<Simulation> test) {
        var memory = new MemoryJournal();
        Journal journal = () -> new ForwardingJournal(memory.open()) {
            @Override
            public CompletableFuture<Stored> readAsync(String key) {
                var obstacle = obstacles.poll();
                return obstacle == null ? super.readAsync(key) : obstacle.thenCompose(_ -> super.readAsync(key));
            }
        };
        Simulation.run(1, journal, sim -> {
            sim.provide(Agencies.class, new Agencies());
            for (int i = 0; i < SAGAS; i++) {
                TourRef.of(sim.system(), "tour" + i).ask(new Tour.Plan("Venice"));
            }
            sim.advance(Duration.ofMinutes(2));
            test.accept(sim);
        });
    }

    private static void assertComplete(SagaOverview overview) {
        assertThat(overview.gaps()).isEmpty();
        assertThat(overview.groups()).extracting(SagaOverview.Group::count).containsExactly((long) SAGAS);
    }

    private void failReads(int count) {
        for (int i = 0; i < count; i++) {
            obstacles.add(CompletableFuture.failedFuture(new JournalException("the disk is failing")));
        }
    }

    @Test
    void aSlowPageIsAwaited() {
        simulate(sim -> {
            var stall = new CompletableFuture<Boolean>();
            for (int i = 0; i < 100; i++) {
                obstacles.add(stall);
            }
            var overview = sim.system().inspector().operations().sagas();
            sim.advance(Duration.ofSeconds(20));
            stall.complete(true);

            assertComplete(sim.await(overview));
        });
    }

    @Test
    void aPageThatFailsIsReadAgainWithoutCountingAnythingTwice() {
        simulate(sim -> {
            obstacles.add(CompletableFuture.completedFuture(true));
            failReads(1);

            assertComplete(sim.await(sim.system().inspector().operations().sagas()));
        });
    }

    @Test
    void aJournalThatKeepsFailingIsReportedAsAGap() {
        simulate(sim -> {
            failReads(100);

            assertThat(sim.await(sim.system().inspector().operations().sagas()).gaps())
                    .singleElement()
                    .asString()
                    .contains("the disk is failing");
        });
    }
}
