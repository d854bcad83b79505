package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.journal.MemoryJournal;
import dev.casty.query.Page;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@Slow
class SimulatedProjectionsTest {
    private static final int TILLS = 5;
    private static final int NODES = 3;

    @Test
    void aFailingEventIsAStuckEffectAndHoldsBackOnlyItsPartition() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var sales = new SalesInMemory();
            sales.failingSerial = 3;
            sim.system().projections().start(new SalesInMemoryProjector(sales));
            TillRef.of(sim.system(), 1).ask(new Till.Sell(5));
            sim.advance(Duration.ofMinutes(2));
            assertThat(sales.serials.get("1")).containsExactly(1L, 2L);
            assertThat(sim.system().health().toString())
                    .contains("Till.Sold number 3 of rm.till-1", "the projection sales");
            assertThat(sim.system().projections().status().getFirst().error()).contains("no such product");

            sales.failingSerial = 0;
            sim.advance(Duration.ofMinutes(1));
            assertThat(sales.serials.get("1")).containsExactly(1L, 2L, 3L, 4L, 5L);
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void aRebuildWaitsForASlowHandler() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var readings = new Sensor.Readings();
            var projections = sim.system().projections();
            readings.beforeEach = () -> projections.await("readings", Duration.ofSeconds(30));
            SensorRef.of(sim.system(), "roof").send(new Sensor.Reading(1));
            sim.advance(Duration.ofSeconds(1));
            projections.start(new Sensor_ReadingsProjector(readings));
            sim.advance(Duration.ofSeconds(1));
            readings.beforeEach = () -> {};

            projections.rebuild("readings");

            assertThat(projections.await("readings", Duration.ofSeconds(1))).isTrue();
            assertThat(readings.values).containsExactly(1);
        });
    }

    @Test
    void aHandlerCanRebuildAnotherProjection() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var projections = sim.system().projections();
            var readings = new Sensor.Readings();

            projections.start(new Sensor_ReadingsProjector(readings));
            var sales = new SalesInMemory();
            projections.start(new SalesInMemoryProjector(sales));
            TillRef.of(sim.system(), 1).ask(new Till.Sell(2));
            assertThat(projections.await("sales", Duration.ofSeconds(1))).isTrue();
            sales.serials.put("stale", List.of());
            readings.beforeEach = () -> projections.rebuild("sales");

            SensorRef.of(sim.system(), "roof").ask(new Sensor.Reading(1));
            sim.advance(Duration.ofSeconds(1));

            assertThat(readings.values).containsExactly(1);
            assertThat(sales.serials).isEqualTo(Map.of("1", List.of(1L, 2L)));
        });
    }

    @Test
    void aRebuildMethodCanAskAnActorThatLogsAnEvent() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var readings = new Sensor.Readings();
            var projections = sim.system().projections();
            var sensor = SensorRef.of(sim.system(), "roof");
            projections.start(new Sensor_ReadingsProjector(readings));
            sensor.ask(new Sensor.Reading(1));
            readings.beforeRebuild = () -> sensor.ask(new Sensor.Reading(2));

            projections.rebuild("readings");

            assertThat(projections.await("readings", Duration.ofSeconds(1))).isTrue();
            assertThat(readings.values).containsExactly(1, 2);
        });
    }

    @Test
    void aHandlerThatDoesNotReturnIsAStuckEffect() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var readings = new Sensor.Readings();
            readings.beforeEach = () -> sim.system().projections().await("readings", Duration.ofSeconds(90));
            SensorRef.of(sim.system(), "roof").send(new Sensor.Reading(1));
            sim.advance(Duration.ofSeconds(1));
            sim.system().projections().start(new Sensor_ReadingsProjector(readings));
            sim.advance(Duration.ofSeconds(70));

            assertThat(sim.system().health().toString()).contains("Sensor.Reading number 1", "the projection readings");
            var page = sim.system().inspector().operations().effects(EffectFilter.all(), "", 10);
            sim.advance(Duration.ofSeconds(1));
            assertThat(page.join().effects()).singleElement().satisfies(effect -> {
                assertThat(effect.status()).isEqualTo(EffectReport.Status.FAILING);
                assertThat(effect.lastError()).contains("has not returned");
            });
            sim.advance(Duration.ofSeconds(30));
            assertThat(readings.values).containsExactly(1);
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void droppingOnAllNodesSkipsOnlyTheFailingEvent() {
        ClusterSimulation.runWithSharedJournal(1, NODES, sim -> {
            var sales = new SalesInMemory();
            sales.failingSerial = 3;
            IntStream.range(0, NODES)
                    .forEach(node -> sim.node(node).projections().start(new SalesInMemoryProjector(sales)));
            TillRef.of(sim.node(0), 1).ask(new Till.Sell(5));
            sim.advance(Duration.ofMinutes(2));

            var result = sim.node(1)
                    .inspector()
                    .operations()
                    .repair(
                            RepairAction.DROP,
                            EffectFilter.all().ofActor("/projection:sales").withStatus(EffectReport.Status.FAILING));
            sim.advance(Duration.ofSeconds(5));
            assertThat(result).isCompletedWithValue(new RepairResult(1, NODES - 1, 0, List.of()));
            assertThat(sales.serials.get("1")).containsExactly(1L, 2L, 4L, 5L);
            assertThat(sim.node(2).health().reasons()).isEmpty();
        });
    }

    /** The states, the view, the log and the projection must agree, whichever sales have survived the faults. */
    @Test
    void everyReadModelAgreesWithTheStatesThroughFailoversOutagesRestoresAndRebuilds() {
        Seeds.forEach(
                Depth.of(4, 12, 1_000),
                seed -> ClusterSimulation.runWithSharedJournal(seed, NODES, sim -> {
                    var random = new SplittableRandom(seed);
                    var sales = new SalesInMemory();
                    var backup = new TreeMap<String, List<Long>>();
                    IntStream.range(0, NODES)
                            .forEach(node -> sim.node(node).projections().start(new SalesInMemoryProjector(sales)));
                    sim.keepSharedJournal();
                    for (int step = 0; step < 12; step++) {
                        for (int i = 0; i < 6; i++) {
                            var _ = TillRef.of(sim.node(random.nextInt(NODES)), random.nextInt(TILLS))
                                    .askAsync(new Till.Sell(1 + random.nextInt(3)));
                        }
                        sim.advance(Duration.ofNanos(random.nextLong(5_000_000)));
                        disturb(sim, random, sales, backup);
                        sim.advance(Duration.ofMillis(random.nextLong(3_000)));
                    }
                    sim.advance(Duration.ofMinutes(1));
                    assertThat(sim.node(0).projections().await("sales", Duration.ofMinutes(1)))
                            .isTrue();
                    IntStream.range(0, TILLS).forEach(till -> check(sim.node(0), till, sales));
                }));
    }

    private static void disturb(
            ClusterSimulation sim, SplittableRandom random, SalesInMemory sales, Map<String, List<Long>> backup) {
        int node = random.nextInt(NODES);
        switch (random.nextInt(7)) {
            case 0 -> {
                sim.kill(node);
                sim.restart(node);
                sim.node(node).projections().start(new SalesInMemoryProjector(sales));
            }
            case 1 -> {
                sim.cutJournal(node, true);
                sim.advance(Duration.ofSeconds(random.nextInt(8)));
                sim.cutJournal(node, false);
            }
            case 2 -> {
                sim.stopJournal(true);
                sim.advance(Duration.ofSeconds(random.nextInt(8)));
                sim.stopJournal(false);
            }
            case 3 -> {
                sim.keepSharedJournal();
                copy(sales.serials, backup);
            }
            case 4 -> {
                copy(backup, sales.serials);
                sim.restoreSharedJournal();
            }
            case 5 -> sim.node(node).projections().rebuild("sales");
            default -> {}
        }
    }

    private static void copy(Map<String, List<Long>> from, Map<String, List<Long>> to) {
        to.clear();
        from.forEach((till, serials) -> to.put(till, new ArrayList<>(serials)));
    }

    private static void check(ActorSystem system, int number, SalesInMemory sales) {
        var till = TillRef.of(system, number);
        long count = till.ask(new Till.Count());
        var serials = LongStream.rangeClosed(1, count).boxed().toList();
        assertThat(till.history()
                        .page(Page.MAX_SIZE)
                        .map(each -> ((Till.Sold) each.event()).serial())
                        .items())
                .isEqualTo(serials);
        assertThat(sales.serials.getOrDefault(String.valueOf(number), List.of()))
                .isEqualTo(serials);
        assertThat(TillRef.view(system).stream()
                        .filter(each -> each.ref().equals(till))
                        .mapToLong(each -> each.row().sales())
                        .sum())
                .isEqualTo(count);
    }
}
