package dev.casty.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the meters of schedules, pools and roles. */
@Slow
class WorkMetersTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private double gauge(String name, String tag, String value) {
        return registry.get(name).tag(tag, value).gauge().value();
    }

    @Test
    void aScheduleThatWaitsForItsTimeIsNeitherOverdueNorRefused(@TempDir Path folder) throws IOException {
        try (var nightly = new Nightly(folder);
                var system = nightly.start(ActorSystem.builder().journal(new MemoryJournal())::build);
                var metrics = new CastyMetrics(system)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !system.inspector().schedules().isEmpty());
            metrics.bindTo(registry);

            assertThat(gauge("casty.schedule.overdue", "schedule", "cleanup")).isZero();
            assertThat(registry.get("casty.schedule.refused")
                            .tag("schedule", "cleanup")
                            .functionCounter()
                            .count())
                    .isZero();
        }
    }

    @Test
    void aPoolReportsItsBusyWorkersAndQueuedJobs() {
        var end = new CountDownLatch(1);
        try (var system = ActorSystem.create();
                var metrics = new CastyMetrics(system)) {
            for (int i = 0; i < 5; i++) {
                PrinterPool.of(system).send(new Printer.Print(end));
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> system.inspector().pools().getFirst().busy() == 2);
            metrics.bindTo(registry);

            assertThat(gauge("casty.pool.busy", "pool", "printers")).isEqualTo(2);
            assertThat(gauge("casty.pool.queued", "pool", "printers")).isEqualTo(3);
            end.countDown();
        }
    }

    @Test
    void theNodesAreCountedByRole() {
        try (var cluster = DevelopmentCluster.start(
                        2, each -> each.roles("main", "gpu").suspicionMultiplier(50));
                var metrics = new CastyMetrics(cluster.node(0))) {
            metrics.bindTo(registry);

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(gauge("casty.cluster.role.nodes", "role", "gpu")).isEqualTo(2);
                assertThat(gauge("casty.cluster.role.nodes", "role", "main")).isEqualTo(2);
            });
        }
    }
}
