package dev.casty.tests.stopping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.ActorSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The number of workers and the shutdown timeout of an actor system. */
@Timeout(120)
class SystemSettingsTest {
    @Test
    void theSystemHasTheConfiguredNumberOfWorkers() {
        try (var system = ActorSystem.builder().workers(5).build()) {
            assertThat(system.figures())
                    .filteredOn(figure -> figure.measure().name().equals("casty.workers"))
                    .singleElement()
                    .satisfies(figure -> assertThat(figure.value()).isEqualTo(5));
        }
    }

    @Test
    void aSingleWorkerIsEnoughForNestedAsks() {
        try (var system = ActorSystem.builder()
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .build()) {
            var outer = system.actor("outer", PuppetRef.spec(new Script()));
            var inner = system.actor("inner", PuppetRef.spec(new Script()));

            Object reply = outer.ask(new Puppet.Compute(ctx -> inner.ask(new Puppet.Compute(nested -> 7))));

            assertThat(reply).isEqualTo(7);
        }
    }

    @Test
    void aHandlerThatOutlastsTheShutdownTimeoutIsInterrupted() throws InterruptedException {
        var started = new CountDownLatch(1);
        var interrupted = new CompletableFuture<Boolean>();
        try (var system =
                ActorSystem.builder().shutdownTimeout(Duration.ofMillis(50)).build()) {
            system.actor("slow", PuppetRef.spec(new Script())).send(new Puppet.Act(ctx -> {
                started.countDown();
                try {
                    Thread.sleep(Duration.ofSeconds(9)); // the default timeout would let this finish
                    interrupted.complete(false);
                } catch (InterruptedException _) {
                    interrupted.complete(true);
                }
            }));
            started.await();
        }

        assertThat(interrupted.join()).isTrue();
    }

    @Test
    void theLongestShutdownTimeoutDoesNotOverflow() {
        var handled = new AtomicInteger();
        try (var system = ActorSystem.builder()
                .shutdownTimeout(Duration.ofSeconds(Long.MAX_VALUE))
                .build()) {
            var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
            for (int i = 0; i < 100; i++) {
                puppet.send(new Puppet.Act(ctx -> handled.incrementAndGet()));
            }
        }

        assertThat(handled).hasValue(100);
    }

    @Test
    void invalidValuesAreRejected() {
        for (int workers : new int[] {-1, 0, 1025}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ActorSystem.builder().workers(workers))
                    .withMessage("workers must be between 1 and 1024, but was " + workers);
        }
        for (var timeout : new Duration[] {Duration.ZERO, Duration.ofSeconds(-1)}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ActorSystem.builder().shutdownTimeout(timeout))
                    .withMessage("shutdownTimeout must be positive, but was " + timeout);
        }
    }
}
