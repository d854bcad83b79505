package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.Projector;
import dev.casty.stream.Logged;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A projection never starts with the oldest event on top of its own earlier output. */
@Slow
class ProjectionIdentityTest {
    private static final String TILL = Till.class.getName();
    private static final String SENSOR = Sensor.class.getName();
    private static final Map<String, List<Class<?>>> EVENTS =
            Map.of(TILL, List.of(Till.Sold.class, Till.Closed.class), SENSOR, List.of(Sensor.Reading.class));

    private final List<Object> table = new CopyOnWriteArrayList<>();

    /** One release of a projection. All releases have the same class and the same table. */
    private class Release extends Projector {
        Release(String name, String... emitters) {
            super(GeneratedCode.VERSION, name, 2, emitters);
        }

        @Override
        public List<String> handledEvents() {
            return emitters().stream()
                    .flatMap(each -> EVENTS.getOrDefault(each, List.of()).stream())
                    .map(Class::getName)
                    .toList();
        }

        @Override
        public Class<?> projectionClass() {
            return Release.class;
        }

        @Override
        public void handle(Logged<?> logged, Supplier<Connection> connection) {
            table.add(logged.event());
        }

        @Override
        public boolean reset(Supplier<Connection> connection) {
            table.clear();
            return true;
        }
    }

    private static void onEachJournal(Consumer<ActorSystem> test) {
        Simulation.run(1, new MemoryJournal(), sim -> test.accept(sim.system()));
        try (var system = TestSchema.create().start()) {
            test.accept(system);
        }
    }

    private static void catchUp(ActorSystem system, String name) {
        assertThat(system.projections().await(name, Duration.ofMinutes(1))).isTrue();
    }

    private static void runToTheEnd(ActorSystem system, Projector projection) {
        var running = system.projections().start(projection);
        catchUp(system, projection.name());
        running.cancel();
    }

    private void projectThreeSales(ActorSystem system) {
        table.clear();
        TillRef.of(system, 1).ask(new Till.Sell(3));
        runToTheEnd(system, new Release("sales", TILL));
    }

    static void assertSuspended(ActorSystem system, String name, String reason) {
        assertThat(system.projections().await(name, Duration.ZERO)).isFalse();
        assertThat(system.projections().status())
                .anyMatch(each -> each.name().equals(name) && each.error().contains(reason));
        assertThat(system.health().toString()).contains("the projection " + name + " is suspended");
    }

    @Test
    void aNewProjectionStartsOnAnExistingLogAndKeepsWhatItsTablesHave() {
        onEachJournal(system -> {
            var other = new SalesInMemory();
            other.serials.put("imported", List.of(7L));
            TillRef.of(system, 1).ask(new Till.Sell(3));
            runToTheEnd(system, new Release("first", TILL));
            runToTheEnd(system, new SalesInMemoryProjector(other));
            assertThat(other.serials).containsOnlyKeys("imported", "1");
        });
    }

    @Test
    void aRemovedProjectionThatReturnsIsRebuilt() {
        onEachJournal(system -> {
            projectThreeSales(system);
            system.projections().remove("sales");
            assertThat(system.projections().status()).isEmpty();
            assertThatThrownBy(() -> system.projections().remove("sales")).isInstanceOf(IllegalArgumentException.class);

            runToTheEnd(system, new Release("sales", TILL));
            assertThat(table).hasSize(3);
        });
    }

    @Test
    void itIsSuspendedIfItCannotBeRebuilt() {
        onEachJournal(system -> {
            projectThreeSales(system);
            system.projections().remove("sales");
            system.projections().start(new Release("sales", TILL) {
                @Override
                public boolean reset(Supplier<Connection> connection) {
                    return false;
                }
            });
            assertSuspended(system, "sales", "would apply events twice");
            assertThat(table).hasSize(3);
        });
    }

    @Test
    void outputIsNotClearedAutomaticallyOnceItsEventsArePurged() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var system = sim.system();
            SensorRef.of(system, "a").ask(new Sensor.Reading(1));
            runToTheEnd(system, new Release("readings", SENSOR));
            system.projections().remove("readings");
            sim.advance(Duration.ofDays(2));

            system.projections().start(new Release("readings", SENSOR));
            SensorRef.of(system, "a").ask(new Sensor.Reading(2));
            sim.advance(Duration.ofMinutes(1));
            assertSuspended(system, "readings", "would apply events twice");
            assertThat(table).containsExactly(new Sensor.Reading(1));

            system.projections().rebuildFromRetained("readings");
            catchUp(system, "readings");
            assertThat(table).containsExactly(new Sensor.Reading(2));
        });
    }

    @Test
    void aRenamedProjectionWaitsUntilItsOldNameIsRemoved() {
        onEachJournal(system -> {
            projectThreeSales(system);
            system.projections().start(new Release("turnover", TILL));
            assertSuspended(system, "turnover", "renamed");
            assertThatThrownBy(() -> system.projections().rebuild("turnover"))
                    .hasMessageContaining("remove sales first");

            TillRef.of(system, 1).ask(new Till.Sell(1));
            runToTheEnd(system, new Release("sales", TILL));
            assertThat(table).hasSize(4);

            system.projections().remove("sales");
            system.projections().rebuild("turnover");
            catchUp(system, "turnover");
            assertThat(table).hasSize(4);
        });
    }

    @Test
    void aLostPositionIsReportedAndLeadsToARebuild() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            projectThreeSales(system);
            for (var lost : List.of("true", "partition = 0", "partition = 1")) {
                schema.execute("DELETE FROM casty_projection WHERE " + lost);
                assertSuspended(system, "sales", "lost its position");
                runToTheEnd(system, new Release("sales", TILL));
                assertThat(table).hasSize(3);
            }
        }
    }

    @Test
    void aProjectionThatOnlyAnEarlierReleaseHasRunIsRecognizedByItsName() {
        var schema = TestSchema.create();
        try (var system = schema.start();
                var log = new CapturedLog()) {
            projectThreeSales(system);
            schema.execute("DELETE FROM casty_retention WHERE emitter_type LIKE '(projection)%'");
            runToTheEnd(system, new SalesInSqlProjector(new SalesInSql(schema)));
            assertThat(log.lines()).anyMatch(line -> line.contains("takes over the tables of one of [sales]"));

            system.projections().remove("sales");
            runToTheEnd(system, new Release("sales", TILL));
            assertThat(table).hasSize(3);
        }
    }

    @Test
    void afterTheRollbackOfAnAddedEmitterOnlyItsEventsHoldTheProjectionUp() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            runToTheEnd(system, new Release("sales", TILL, SENSOR));
            TillRef.of(system, 1).ask(new Till.Sell(3));
            runToTheEnd(system, new Release("sales", TILL));

            SensorRef.of(system, "a").ask(new Sensor.Reading(1));
            var rolledBack = system.projections().start(new Release("sales", TILL));
            await().untilAsserted(() -> assertThat(
                            system.projections().status().getFirst().error())
                    .contains("has been running with the emitter " + SENSOR));
            rolledBack.cancel();
            runToTheEnd(system, new Release("sales", TILL, SENSOR));
            assertThat(table).hasSize(4);

            SensorRef.of(system, "a").ask(new Sensor.Reading(2));
            schema.execute("UPDATE casty_projection SET emitters = array_remove(emitters, '" + SENSOR + "')");
            runToTheEnd(system, new Release("sales", TILL));
            assertThat(table).hasSize(4);
        }
    }

    @Test
    void afterTheRollbackOfAnAddedHandlerItsEventsHoldTheProjectionUpUntilARebuild() {
        onEachJournal(system -> {
            var ignoring = new SalesInMemoryProjector(new SalesInMemory());
            var handling = new Release(ignoring.name(), TILL);
            table.clear();
            runToTheEnd(system, handling);
            TillRef.of(system, 1).ask(new Till.Sell(1));
            runToTheEnd(system, ignoring);

            TillRef.of(system, 1).ask(new Till.Close());
            var rolledBack = system.projections().start(ignoring);
            await().pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !system.projections().await(ignoring.name(), Duration.ofMillis(10))
                            && system.projections().status().getFirst().error().contains("ignores that event"));
            rolledBack.cancel();
            runToTheEnd(system, handling);
            assertThat(table).containsExactly(new Till.Closed());

            system.projections().start(ignoring);
            system.projections().rebuild(ignoring.name());
            catchUp(system, ignoring.name());
        });
    }

    @Test
    void aHandlerThatIsAddedAfterItsFirstEventIsReportedUntilARebuild() {
        onEachJournal(system -> {
            var warning = "has passed events of [" + Till.Closed.class.getName() + "] before it had a handler";
            var ignoring = new SalesInMemoryProjector(new SalesInMemory());
            var handling = new Release(ignoring.name(), TILL);
            TillRef.of(system, 1).ask(new Till.Close());
            runToTheEnd(system, ignoring);
            assertThat(currentHealth(system)).doesNotContain(warning);

            system.projections().start(handling);
            assertThat(currentHealth(system)).contains(warning);
            system.projections().rebuild(handling.name());
            catchUp(system, handling.name());
            assertThat(currentHealth(system)).doesNotContain(warning);
        });
    }

    /** Reading the status refreshes the health report. */
    private static String currentHealth(ActorSystem system) {
        assertThat(system.projections().status()).isNotEmpty();
        return system.health().toString();
    }

    @Test
    void aNewProjectionIsWarnedOfARemovedOneWithItsEmitters() {
        try (var system = TestSchema.create().start();
                var log = new CapturedLog()) {
            projectThreeSales(system);
            system.projections().remove("sales");
            system.projections().start(new Sensor_ReadingsProjector(new Sensor.Readings()));
            system.projections().start(new SalesInSqlProjector(new SalesInSql(TestSchema.create())));
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("takes over the tables of one of [sales]"))
                    .singleElement()
                    .asString()
                    .contains("sales.sql");
        }
    }

    @Test
    void aNewProjectionIsWarnedOnlyOfOthersThatThisReleaseLacks() {
        var schema = TestSchema.create();
        try (var system = schema.start();
                var log = new CapturedLog()) {
            projectThreeSales(system);
            runToTheEnd(system, new SalesInSqlProjector(new SalesInSql(schema)));
            assertThat(log.lines()).noneMatch(line -> line.contains("takes over the tables"));

            schema.execute("UPDATE casty_retention SET emitter_type = '(projection) sales shop.Deleted'"
                    + " WHERE starts_with(emitter_type, '(projection) sales ')");
            system.projections().start(new Release("third", TILL));
            assertThat(log.lines()).anyMatch(line -> line.contains("takes over the tables of one of [sales],"));
        }
    }

    @Test
    void healthMentionsARemovalOnlyForAProjectionThatDoesNotRun() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var sales = new SalesInMemory();
            sales.failingSerial = 1;
            sim.system().projections().start(new Release("idle", TILL)).cancel();
            sim.system().projections().start(new SalesInMemoryProjector(sales));
            TillRef.of(sim.system(), 1).ask(new Till.Sell(1));
            sim.advance(Duration.ofHours(2));
            assertThat(sim.system().health().reasons())
                    .map(each -> each.text())
                    .contains("warning: the projection sales is more than five minutes behind")
                    .anyMatch(each -> each.matches(".*the projection idle .* Remove it only if .*"));
        });
    }
}
