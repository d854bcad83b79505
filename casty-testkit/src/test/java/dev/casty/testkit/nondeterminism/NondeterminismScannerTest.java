package dev.casty.testkit.nondeterminism;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NondeterminismScannerTest {
    /** Makes nondeterministic calls directly, in a lambda and in a nested class. */
    static class Blind {
        static final long LONG = 1L << 40;

        Instant begin() throws InterruptedException {
            Thread.sleep(LONG);
            return Instant.now();
        }

        CompletableFuture<Void> later() {
            return CompletableFuture.runAsync(() -> UUID.randomUUID());
        }

        static class Behaviour {
            long time() {
                return System.nanoTime();
            }
        }
    }

    static class Subclass extends Blind {}

    static class Deterministic {
        Instant begin(Clock clock) {
            return Instant.now(clock).plusMillis(1);
        }
    }

    @Test
    void nondeterministicCallsAreReportedWithTheirReplacements() {
        assertThat(NondeterminismScanner.scan(Blind.class))
                .containsExactlyInAnyOrder(
                        "Blind calls Thread.sleep(...). That waits in real time: use ctx.schedule(...) for virtual"
                                + " time.",
                        "Blind calls Instant.now(...). That reads the system clock: use ctx.clock() for virtual time.",
                        "Blind calls CompletableFuture.runAsync(...). That uses other threads, which a simulation"
                                + " can't wait for: move the work to another actor.",
                        "Blind calls UUID.randomUUID(...). That is not controlled by the seed, so a failure may not be"
                                + " reproducible.",
                        "Blind calls System.nanoTime(...). That reads the system clock: use ctx.clock() for virtual"
                                + " time.");
        assertThat(NondeterminismScanner.scan(Subclass.class)).hasSize(5);
    }

    @Test
    void anInjectedClockIsNotReported() {
        assertThat(NondeterminismScanner.scan(Deterministic.class)).isEmpty();
    }
}
