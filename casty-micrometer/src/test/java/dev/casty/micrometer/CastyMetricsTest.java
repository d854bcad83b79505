package dev.casty.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a system's activity appears in the meter registry. */
@Slow
class CastyMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @TempDir
    Path directory;

    private void measured(Consumer<TillRef> work) {
        try (var system = ActorSystem.builder()
                        .name("shop")
                        .journal(FileJournal.at(directory))
                        .build();
                var metrics = new CastyMetrics(system)) {
            metrics.bindTo(registry);
            work.accept(system.actor("till", TillRef.spec()));
        }
    }

    /** Reads all meters, as a scrape does, which registers the meters of new actor classes. */
    private MeterRegistry scraped() {
        registry.forEachMeter(meter -> meter.measure().forEach(each -> each.getValue()));
        return registry;
    }

    @Test
    void messagesAreCountedAndTimedByClass() {
        measured(till -> {
            for (int i = 0; i < 3; i++) {
                till.ask(new Till.Pay(1));
            }
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(counted("Till", "Till.Pay")).isEqualTo(3));
            assertThat(registry.get("casty.messages").tag("system", "shop").functionCounters())
                    .isNotEmpty();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(registry.get("casty.message.handling")
                                    .tags("actor", "Till", "message", "Till.Pay")
                                    .timer()
                                    .count())
                            .isEqualTo(3));
            assertThat(registry.get("casty.actors").tag("actor", "Till").gauge().value())
                    .isOne();
        });
    }

    /** Counts are kept per worker thread, and workers are replaced while their handlers block. */
    @Test
    void noMessageIsMissedOrCountedTwiceWithConcurrentSenders() {
        try (var system = ActorSystem.create();
                var metrics = new CastyMetrics(system)) {
            metrics.bindTo(registry);
            var doormen = IntStream.range(0, 10)
                    .mapToObj(_ -> system.actor(DoormanRef.spec()))
                    .toList();
            IntStream.range(0, 4).parallel().forEach(thread -> {
                for (int i = 0; i < 5_000; i++) {
                    var doorman = doormen.get(i % doormen.size());
                    doorman.send(new Doorman.WhoIsThere());
                    if (i % 100 == 0) {
                        doorman.ask(new Doorman.AskAnother());
                    }
                }
            });
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(counted("Doorman", "Doorman.WhoIsThere")).isEqualTo(20_000 + 200));
            assertThat(counted("Doorman", "Doorman.AskAnother")).isEqualTo(200);
        }
    }

    private double counted(String actor, String message) {
        return scraped()
                .get("casty.messages")
                .tags("actor", actor, "message", message)
                .functionCounter()
                .count();
    }

    @Test
    void failuresAreCountedByExceptionClass() {
        measured(till -> {
            assertThat(catchThrowable(() -> till.ask(new Till.Break()))).isNotNull();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(registry.get("casty.actor.failures")
                                    .tags(
                                            "actor",
                                            "Till",
                                            "message",
                                            "Till.Break",
                                            "exception",
                                            "IllegalStateException")
                                    .counter()
                                    .count())
                            .isOne());
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(registry.get("casty.actor.restarts")
                                    .counter()
                                    .count())
                            .isOne());
        });
    }

    @Test
    void theFirstFailureIncreasesASeriesThatWasZero() {
        measured(till -> {
            till.ask(new Till.Pay(1));
            var failures = registry.get("casty.actor.failures.all")
                    .tag("actor", "Till")
                    .counter();
            assertThat(failures.count()).isZero();

            till.send(new Till.Break());

            await().atMost(Duration.ofMinutes(1)).until(() -> failures.count() == 1);
        });
    }

    @Test
    void theJournalIsMeasured() {
        measured(till -> {
            till.ask(new Till.Pay(1));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(
                                    registry.get("casty.journal.write").timer().count())
                            .isPositive());
            assertThat(registry.get("casty.journal.room").gauge().value()).isPositive();
        });
    }

    @Test
    void polledMetersAreRemovedOnClose() {
        measured(till -> till.ask(new Till.Pay(1)));
        assertThat(registry.find("casty.actors").gauge()).isNull();
        assertThat(registry.find("casty.workers").gauge()).isNull();
    }
}
