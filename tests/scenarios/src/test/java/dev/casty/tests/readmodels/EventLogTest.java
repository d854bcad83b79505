package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.Provider;
import dev.casty.Requirement;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.History;
import dev.casty.stream.Logged;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class EventLogTest {
    private static void onEachJournal(Consumer<ActorSystem> test) {
        Simulation.run(1, new MemoryJournal(), sim -> test.accept(sim.system()));
        try (var system = TestSchema.create().start()) {
            test.accept(system);
        }
    }

    private static <E> List<E> all(History<E> history, int size) {
        var events = new ArrayList<E>();
        var token = "";
        do {
            var page = history.page(size, token);
            events.addAll(page.map(Logged::event).items());
            token = page.next();
        } while (!token.isEmpty());
        return events;
    }

    @Test
    void theHistoryHasEveryCommittedEventAndOutlivesTheState() {
        onEachJournal(system -> {
            var till = TillRef.of(system, 1);
            till.ask(new Till.Sell(250));
            TillRef.of(system, 2).ask(new Till.Sell(1));
            assertThatThrownBy(() -> till.ask(new Till.SellAndFail())).isInstanceOf(ActorFailedException.class);
            till.ask(new Till.Close());
            till.ask(new Till.Sell(1));
            var expected = new ArrayList<Till.Event>();
            LongStream.rangeClosed(1, 250).forEach(each -> expected.add(new Till.Sold(each)));
            expected.addAll(List.of(new Till.Closed(), new Till.Sold(1)));
            assertThat(all(till.history(), 7)).isEqualTo(expected);
            assertThat(all(till.history().newestFirst(), 126)).isEqualTo(expected.reversed());
        });
    }

    /** With a few busy emitters, a generic plan expects to find any emitter's events soon by walking the whole log. */
    @Test
    void aHistoryReadsOnlyItsOwnRowsHoweverSkewedTheLogIs() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
        }
        schema.execute(
                "ALTER TABLE casty_event SET (autovacuum_enabled = false); INSERT INTO casty_event (emitted_at, hash,"
                    + " emitter, emitter_type, position, type, signature, payload) SELECT emitted_at, hash, 'rm.till-'"
                    + " || 2 * (n % 2), emitter_type, position, type, signature, payload FROM casty_event,"
                    + " generate_series(1, 10000) n WHERE id = 1; ANALYZE casty_event");
        try (var system = schema.start()) {
            for (int i = 0; i < 10; i++) {
                for (int till = 0; till < 3; till++) {
                    var history = TillRef.of(system, till).history();
                    assertThat(history.page(3).items()).hasSize(3);
                    assertThat(history.newestFirst().page(3).items()).hasSize(3);
                }
            }
        }
        var statistics = " FROM pg_stat_user_tables WHERE relid = 'casty_event'::regclass";
        await().until(() ->
                Long.parseLong(schema.strings("SELECT idx_scan" + statistics).getFirst()) >= 60);
        assertThat(Long.parseLong(schema.strings("SELECT seq_tup_read + idx_tup_fetch" + statistics)
                        .getFirst()))
                .isLessThan(9_000);
    }

    @Test
    void aChangeThatIsWrittenAsASnapshotKeepsItsRowAndEvents() {
        onEachJournal(system -> {
            var till = TillRef.of(system, 1);
            for (long sales = 1; sales <= 60; sales++) {
                till.ask(new Till.Sell(1));
                assertThat(TillRef.view(system).sales(sales).count()).isEqualTo(1);
            }
            assertThat(all(till.history(), 100)).hasSize(60);
        });
    }

    @Test
    void aLoggedEventHasItsEmitterPositionAndTime() {
        onEachJournal(system -> {
            var before = system.clock().instant().truncatedTo(ChronoUnit.MILLIS);
            TillRef.of(system, 7).ask(new Till.Sell(2));
            var last = TillRef.of(system, 7)
                    .history()
                    .newestFirst()
                    .page(1)
                    .items()
                    .getFirst();
            assertThat(List.of(last.emitter(), last.key(), last.position().number()))
                    .isEqualTo(List.of("rm.till-7", "7", 2L));
            assertThat(last.time()).isBetween(before, system.clock().instant());
        });
    }

    @Test
    void aLogNeedsEventsAndAValidRetention(@TempDir Path directory) throws IOException {
        assertThat(errorsOf(directory, "@EventLog")).contains("CASTY-0406", "emits no events");
        assertThat(errorsOf(directory, "@Emits(String.class) @EventLog(retention = \"\")"))
                .contains("CASTY-0502", "not a valid retention");
    }

    private static String errorsOf(Path directory, String annotations) throws IOException {
        var source = "import dev.casty.annotation.*; @Actor @Durable " + annotations
                + " class Log { int count; @On void add(Integer amount) {} }";
        return Compiled.withCasty(Files.createTempDirectory(directory, "release"), Map.of("Log.java", source))
                .output();
    }

    @Test
    void aFileJournalNamesTheClassAtStartup(@TempDir Path directory) {
        var everything = new Provider() {
            @Override
            public boolean has(Requirement<?> requirement) {
                return true;
            }

            @Override
            public Object provide(Requirement<?> requirement) {
                throw new AssertionError("no actor is started");
            }
        };
        var builder = ActorSystem.builder().journal(FileJournal.at(directory)).provide(everything);
        try (var log = new CapturedLog()) {
            builder.build().close();
            assertThat(log.lines()).anyMatch(line -> line.contains("Till logs its events"));
        }

        assertThatThrownBy(builder.requireProvided()::build).hasMessageContaining("Till logs its events");
        FileJournal.at(directory).open().close(); // the failed start has released the lock
    }

    @Test
    void aFileJournalRefusesTheLogAndItsProjectionsByName(@TempDir Path directory) {
        try (var system =
                ActorSystem.builder().journal(FileJournal.at(directory)).build()) {
            assertThatThrownBy(() -> TillRef.of(system, 1)).hasMessageContaining("Till logs its events");
            assertThatThrownBy(() -> system.projections().start(new SalesInMemoryProjector(new SalesInMemory())))
                    .hasMessageContaining("the projection sales needs");
        }
    }

    @Test
    void theRetentionWaitsForProjectionsAndThenPreventsASilentlyPartialRebuild() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var readings = new Sensor.Readings();
            var projections = sim.system().projections();
            var sensor = SensorRef.of(sim.system(), "a");
            projections.start(new Sensor_ReadingsProjector(readings)).cancel();
            sensor.ask(new Sensor.Reading(1));
            sim.advance(Duration.ofDays(2));
            assertThat(all(sensor.history(), 10)).hasSize(1);
            assertThat(sim.system().health().toString()).contains("the projection readings");

            projections.start(new Sensor_ReadingsProjector(readings));
            sensor.ask(new Sensor.Reading(2));
            sim.advance(Duration.ofHours(2));
            assertThat(all(sensor.history(), 10)).containsExactly(new Sensor.Reading(2));
            assertThatThrownBy(() -> projections.rebuild("readings")).hasMessageContaining("the retention has removed");
            assertThat(readings.values).containsExactly(1, 2);

            projections.rebuildFromRetained("readings");
            assertThat(projections.await("readings", Duration.ofSeconds(1))).isTrue();
            assertThat(readings.values).containsExactly(2);
        });
    }

    @Test
    void postgresPurgesTheEventsOfAClassThatTheProcessHasNotUsed() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            SensorRef.of(system, "a").ask(new Sensor.Reading(1));
        }
        schema.execute("UPDATE casty_event SET emitted_at = now() - interval '2 days'");
        assertThat(schema.strings("SELECT id FROM casty_event")).hasSize(1);

        try (var system = schema.start()) {
            await().untilAsserted(() ->
                    assertThat(schema.strings("SELECT id FROM casty_event")).isEmpty());
            assertThat(all(SensorRef.of(system, "a").history(), 10)).isEmpty();
        }
    }

    @Test
    void postgresPurgesOnlyExpiredEventsThatEveryProjectionHasPassed() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            var running = system.projections().start(new Sensor_ReadingsProjector(new Sensor.Readings()));
            SensorRef.of(system, "a").ask(new Sensor.Reading(1));
            TillRef.of(system, 1).ask(new Till.Sell(1));
            assertThat(system.projections().await("readings", Duration.ofSeconds(30)))
                    .isTrue();
            running.cancel();
            SensorRef.of(system, "a").ask(new Sensor.Reading(2));
        }
        schema.execute("UPDATE casty_event SET emitted_at = now() - interval '2 days'");
        try (var system = schema.start()) {
            await().untilAsserted(() ->
                    assertThat(all(SensorRef.of(system, "a").history(), 10)).containsExactly(new Sensor.Reading(2)));
            assertThat(all(TillRef.of(system, 1).history(), 10)).hasSize(1);
            system.projections().start(new Sensor_ReadingsProjector(new Sensor.Readings()));
            assertThatThrownBy(() -> system.projections().rebuild("readings"))
                    .hasMessageContaining("the retention has removed");
        }
    }
}
