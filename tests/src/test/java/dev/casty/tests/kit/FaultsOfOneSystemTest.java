package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Crashes, restarts and slow disks of a simulated system. */
class FaultsOfOneSystemTest {
    private static boolean hasStopped;

    @Actor
    @Durable
    static class Counter {
        record Add() {}

        record Get() {}

        int count;

        @On
        void add(Add one) {
            count++;
        }

        @On
        int get(Get query) {
            return count;
        }

        @OnStop
        void stop() {
            hasStopped = true;
        }
    }

    private static FaultsOfOneSystemTest_CounterRef counter(Simulation sim) {
        return sim.actor("counter", FaultsOfOneSystemTest_CounterRef.spec());
    }

    @Test
    void aCrashLosesOnlyUnsyncedChanges() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            counter(sim).ask(new Counter.Add());
            sim.slowDisk(Duration.ofSeconds(1), Duration.ofSeconds(2));
            var unanswered = counter(sim).askAsync(new Counter.Add());
            sim.advance(Duration.ofMillis(900));
            assertThat(unanswered).isNotDone();

            sim.crash();
            sim.advance(Duration.ofSeconds(10));

            assertThat(counter(sim).ask(new Counter.Get())).isEqualTo(1);
            assertThat(hasStopped).isFalse();
        });
    }

    @Test
    void aRestartStopsActorsGracefully() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            counter(sim).send(new Counter.Add());
            sim.restart();
            assertThat(hasStopped).isTrue();
            assertThat(counter(sim).ask(new Counter.Get())).isEqualTo(1);
        });
        hasStopped = false;
    }
}
