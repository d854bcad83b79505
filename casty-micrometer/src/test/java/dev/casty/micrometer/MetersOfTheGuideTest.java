package dev.casty.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.JournalWrite;
import dev.casty.telemetry.MessageInfo;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the reference lists every meter with its type, unit and tags. */
@Slow
class MetersOfTheGuideTest {
    private static final Path PAGE = Path.of("../docs/reference/meters.md");

    @TempDir
    Path directory;

    /** A stub of the message information that the runtime passes to listeners. */
    private record StubMessage() implements MessageInfo, ActorInfo {
        @Override
        public Kind kind() {
            return Kind.MESSAGE;
        }

        @Override
        public ActorInfo receiver() {
            return this;
        }

        @Override
        public Object message() {
            return "a message";
        }

        @Override
        public String name() {
            return "String";
        }

        @Override
        public long waitingNanos() {
            return 1;
        }

        @Override
        public long handlingNanos() {
            return 1;
        }

        @Override
        public String path() {
            return "/seen";
        }

        @Override
        public Class<?> actorClass() {
            return Till.class;
        }
    }

    @Test
    void theReferenceListsEachMeterAndNoOther(@TempDir Path classes) throws IOException {
        var registry = new SimpleMeterRegistry();
        recordEveryEvent(registry);
        try (var system =
                        ActorSystem.builder().journal(FileJournal.at(directory)).build();
                var cluster = DevelopmentCluster.start(2, MetersOfTheGuideTest::withGenerousTimeouts);
                var nightly = new Nightly(classes);
                var shipping = nightly.start(
                        ActorSystem.builder().journal(new MemoryJournal()).askTimeout(Duration.ofMinutes(1))::build);
                var ofSystem = new CastyMetrics(system);
                var ofNode = new CastyMetrics(ownerOfReplicatedActor(cluster))) {
            system.actor("till", TillRef.spec()).ask(new Till.Pay(1));
            ofSystem.bindTo(registry);
            system.actor("till", TillRef.spec()).ask(new Till.Pay(1));
            new PolledMeters(system, registry, Tags.of("system", "again")).start();
            ofNode.bindTo(registry);
            ship(shipping);
            new PolledMeters(shipping, registry, Tags.of("system", "shipping")).start();

            var lines = registry.getMeters().stream()
                    .filter(each -> !each.getId().getName().endsWith(".histogram")) // this registry's histogram buckets
                    .map(MetersOfTheGuideTest::line)
                    .collect(Collectors.toCollection(TreeSet::new));
            var listed = Files.readAllLines(PAGE).stream()
                    .filter(each -> each.startsWith("| `casty."))
                    .filter(each -> !each.startsWith("| `casty.outbox.")) // registered by the Spring starter
                    .filter(each -> !each.startsWith("| `casty.cluster.certificate.")) // see CertificateExpiryTest
                    .collect(Collectors.toCollection(TreeSet::new));
            assertThat(String.join("\n", listed)).isEqualTo(String.join("\n", lines));
        }
    }

    private static void ship(ActorSystem system) {
        system.projections().start(new ShipmentsProjector(new Shipments()));
        var shipment = ShipmentRef.of(system, 1);
        shipment.ask(new Shipment.Order());
        shipment.ask(new GetResult());
        PrinterPool.of(system).ask(new Printer.Print(new CountDownLatch(0)));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !system.inspector().schedules().isEmpty());
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        system.figures().stream().anyMatch(each -> each.tags().containsKey("projection")));
    }

    /** Returns a node that owns an actor with a replica on another node. */
    private static ActorSystem ownerOfReplicatedActor(DevelopmentCluster cluster) {
        var scope = ClusterScope.replicas(2);
        cluster.node(0).actor("till", TillRef.spec().scope(scope)).ask(new Till.Pay(1));
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> cluster.nodes().stream()
                                .filter(each -> each.figures().stream()
                                        .anyMatch(figure -> figure.tags().containsKey("replica")))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void recordEveryEvent(MeterRegistry registry) {
        var meters = new EventMeters(registry, Tags.of("system", "test"));
        var stub = new StubMessage();
        var failure = new IllegalStateException("on purpose");
        meters.ended(stub, null, null);
        meters.event(new SystemEvent.ActorFailed("/seen", failure, "message"), Till.class);
        meters.event(new SystemEvent.ActorRestarted("/seen", failure, 1), Till.class);
        meters.event(new SystemEvent.ActorGaveUp("/seen", failure, "enough"), Till.class);
        meters.event(new SystemEvent.DeadLetter("/seen", "message", "nobody"), null);
        meters.event(new SystemEvent.Unhandled("/seen", "message"), Till.class);
        meters.handlerRunsLong(stub, "message", Duration.ofSeconds(1));
        meters.askTimedOut(stub, "message");
        meters.journalWritten(new JournalWrite(1, Duration.ofMillis(1)));
        meters.linkDown("node");
    }

    private static String line(Meter meter) {
        var id = meter.getId();
        var unit = id.getBaseUnit() == null ? "" : id.getBaseUnit();
        var tags = id.getTags().stream()
                .map(Tag::getKey)
                .filter(each -> !each.equals("system"))
                .collect(Collectors.joining(", "));
        return "| `" + id.getName() + "` | " + id.getType().name().toLowerCase(Locale.ROOT) + " | " + unit + " | "
                + tags + " | " + id.getDescription() + " |";
    }

    /** Generous timeouts for a busy machine. */
    private static ClusterConfig.Builder withGenerousTimeouts(ClusterConfig.Builder config) {
        return config.lease(Duration.ofSeconds(15))
                .quorumTimeout(Duration.ofSeconds(30))
                .suspicionMultiplier(50)
                .askTimeout(Duration.ofMinutes(1));
    }
}
