package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.PgBouncer;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A projection meets events with a component that only another release has. */
class UnknownEventComponentsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String WARNING = "the projection revenue has applied events without their components";

    private static final String CLASSES = """
        @Actor @Durable @Keyed("payer") @Emits(Payer.Event.class) @EventLog
        final class Payer {
            sealed interface Event {}
            record Paid(int cents %1$s) implements Event {}
            %2$s record Waived(int cents %1$s) implements Event {}
            record Noted(int cents %1$s) implements Event {}
            record Emit(String event, int fee) {}
            Payer(int number) {}
            @On int emit(Emit emit, PayerContext ctx) {
                switch (emit.event()) {
                    case "paid" -> ctx.emit(new Paid(100 %3$s));
                    case "waived" -> ctx.emit(new Waived(100 %3$s));
                    default -> ctx.emit(new Noted(100 %3$s));
                }
                return 0;
            }
        }
        @Projection(value = "revenue", of = Payer.class) @Ignores(Payer.Noted.class)
        final class Revenue {
            @On void paid(Payer.Paid paid) {}
            @On void waived(Payer.Waived waived) {}
            @OnRebuild void clear() {}
        }
        """;

    private static final String COMMANDS = """
        case "paid", "waived", "noted" -> PayerRef.of(system, 1).ask(new Payer.Emit(words[0], Integer.parseInt(words[1])));
        case "project" -> system.projections().start(new RevenueProjector(new Revenue()));
        """;

    private static Application withoutFee;
    private static Application withFee;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        withoutFee = Application.compile(folder, CLASSES.formatted("", "@Dropped(\"fee\")", ""), COMMANDS);
        withFee = Application.compile(folder, CLASSES.formatted(", int fee", "", ", emit.fee()"), COMMANDS);
    }

    private static void simulate(Application release, MemoryJournal journal, Consumer<Simulation> test) {
        release.as(() -> {
            Simulation.run(1, journal, test::accept);
            return true;
        });
    }

    private static String healthAfterCatchingUp(ActorSystem system) {
        assertThat(system.projections().await("revenue", TIMEOUT)).isTrue();
        assertThat(system.projections().status()).hasSize(1);
        return system.health().toString();
    }

    @Test
    void aRecentEventWaitsForAnotherReleaseAndIsThenAppliedWithAWarning() {
        var journal = new MemoryJournal();
        simulate(withFee, journal, sim -> withFee.run(sim.system(), "paid 10"));
        simulate(withoutFee, journal, sim -> {
            withoutFee.run(sim.system(), "project");
            assertThat(sim.system().projections().await("revenue", Duration.ofSeconds(1)))
                    .isFalse();
            assertThat(healthAfterCatchingUp(sim.system())).contains(WARNING + " [app.Payer$Paid.fee]");
        });
    }

    @Test
    void anEmptyOrDroppedComponentAndAnIgnoredEventNeitherWaitNorWarn() {
        var journal = new MemoryJournal();
        simulate(
                withFee,
                journal,
                sim -> List.of("paid 0", "waived 10", "noted 10").forEach(each -> withFee.run(sim.system(), each)));
        simulate(withoutFee, journal, sim -> {
            withoutFee.run(sim.system(), "project");
            assertThat(sim.system().projections().await("revenue", Duration.ofSeconds(1)))
                    .isTrue();
            assertThat(healthAfterCatchingUp(sim.system())).doesNotContain(WARNING);
        });
    }

    @Test
    void recordingAnOmissionNeedsNoSecondConnection(@TempDir Path directory) throws IOException, SQLException {
        PgBouncer.assumeInstalled();
        var schema = TestSchema.create();
        try (var system = withFee.as(schema::start)) {
            List.of("paid 10", "noted 0").forEach(each -> withFee.run(system, each));
        }
        schema.execute("UPDATE casty_event SET emitted_at = emitted_at - interval '1 h'");
        try (var pooler = new PgBouncer(schema.url(), directory)) {
            var pooled = new TestSchema(pooler.url(), schema.name());
            var held = new ArrayList<Connection>();
            try (var system = withoutFee.as(pooled::start)) {
                while (held.size() < PgBouncer.SERVER_CONNECTIONS - 1) {
                    held.add(pooled.connect());
                    held.getLast().setAutoCommit(false);
                    held.getLast().setSavepoint(); // starts the transaction, which occupies a server connection
                }

                withoutFee.run(system, "project");

                assertThat(healthAfterCatchingUp(system)).contains(WARNING);
            } finally {
                for (var each : held) {
                    each.close();
                }
            }
        }
    }

    @Test
    void theWarningOutlastsTheReleaseUntilARebuild() {
        var schema = TestSchema.create();
        try (var system = withFee.as(schema::start)) {
            List.of("paid 10", "paid 20").forEach(each -> withFee.run(system, each));
        }
        schema.execute("UPDATE casty_event SET emitted_at = emitted_at - interval '1 h' WHERE id = 1");
        try (var system = withoutFee.as(schema::start)) {
            withoutFee.run(system, "project");
            await().atMost(TIMEOUT)
                    .until(() -> system.projections().status().getFirst().behind() < 2);
        }
        try (var log = new CapturedLog();
                var system = withFee.as(schema::start)) {
            withFee.run(system, "project");
            assertThat(healthAfterCatchingUp(system)).contains(WARNING + " [app.Payer$Paid.fee]");
            assertThat(log.lines()).filteredOn(line -> line.contains(WARNING)).hasSize(1);
            system.projections().rebuild("revenue");
            assertThat(healthAfterCatchingUp(system)).doesNotContain(WARNING);
        }
    }
}
