package dev.casty.tests.outage;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.telemetry.StuckEffect;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outage takes a few lines in the log, however many actors it affects. */
class OutageLogTest {
    private static final int CUSTOMERS = 62;
    private static final Duration OUTAGE = ofSeconds(105);

    @ParameterizedTest
    @CsvSource({"THROWN, true", "THROWN, false", "STAGE, true", "STAGE, false"})
    void anOutageInOneProcessTakesFewerThanFiftyLines(Bank.Failure failure, boolean isKeyed) {
        var bank = new Bank(failure);
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(Bank.class, bank);
            var shared = isKeyed ? null : simulation.actor("shared", SharedGatewayRef.spec());

            checkOutage(List.of(simulation.system()), simulation::advance, bank, shared);
        });
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"THROWN, true", "THROWN, false", "STAGE, true", "STAGE, false"})
    void anOutageTakesFewerThanFiftyLinesOnAllNodesTogether(Bank.Failure failure, boolean isKeyed) {
        var bank = new Bank(failure);
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            var nodes = List.<ActorSystem>of(cluster.node(0), cluster.node(1));
            IntStream.range(0, nodes.size()).forEach(node -> cluster.provide(node, Bank.class, bank));
            cluster.advance(ofSeconds(10));
            var spec = SharedGatewayRef.spec().scope(ClusterScope.cluster());

            checkOutage(
                    nodes,
                    cluster::advance,
                    bank,
                    isKeyed ? null : nodes.getFirst().actor("shared", spec));
        });
    }

    private static void checkOutage(
            List<ActorSystem> nodes, Consumer<Duration> advance, Bank bank, @Nullable SharedGatewayRef shared) {
        var stuck = new ArrayList<StuckEffect>();
        nodes.forEach(node -> node.listen(new SystemListener() {
            @Override
            public void effectStuck(StuckEffect effect) {
                stuck.add(effect);
            }
        }));
        try (var log = new CapturedLog()) {
            renewAll(nodes.getFirst(), shared);
            advance.accept(OUTAGE);
            bank.isDown = false;
            advance.accept(ofSeconds(65));

            assertThat(bank.paid).isEqualTo(CUSTOMERS);
            assertThat(stuck).hasSize(CUSTOMERS);
            assertThat(log.stackTraces()).isBetween(1L, (long) nodes.size());
            assertThat(log.lines())
                    .hasSizeLessThan(50)
                    .noneMatch(line -> line.contains("refuse"))
                    .anyMatch(line -> line.contains("is retried as its retry policy allows"))
                    .anyMatch(line -> line.matches("WARN.* from .*/customer-.* has been stuck .*503 for.*"))
                    .anyMatch(line -> line.contains("Gateway.Charge is no longer stuck"))
                    .anyMatch(line -> line.contains("Gateway have stopped failing"));
        }
    }

    private static void renewAll(ActorSystem system, @Nullable SharedGatewayRef shared) {
        for (int each = 0; each < CUSTOMERS; each++) {
            CustomerRef.of(system, "c" + each).send(new Customer.Renew(each % 2 == 0, shared));
        }
    }

    @Test
    void subscribersGetEveryFailureAndRestartOfAnOutage() {
        var bank = new Bank(Bank.Failure.THROWN);
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var events = new ArrayList<SystemEvent>();
            simulation.provide(Bank.class, bank).system().events().subscribe(SystemEvent.class, events::add);

            renewAll(simulation.system(), null);
            simulation.advance(ofSeconds(5));

            assertThat(bank.failures).isGreaterThan(CUSTOMERS);
            assertThat(events)
                    .filteredOn(SystemEvent.ActorFailed.class::isInstance)
                    .hasSize(bank.failures);
            assertThat(events)
                    .filteredOn(SystemEvent.ActorRestarted.class::isInstance)
                    .hasSize(bank.failures);
        });
    }

    @Test
    void aLongOutageIsSummarizedAtGrowingIntervals() {
        var bank = new Bank(Bank.Failure.THROWN);
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(Bank.class, bank);
            try (var log = new CapturedLog()) {
                CustomerRef.of(simulation.system(), "ada").send(new Customer.Renew(false, null));
                simulation.advance(ofMinutes(30));

                assertThat(log.stackTraces()).isEqualTo(1);
                assertThat(log.lines())
                        .filteredOn(line -> line.contains("Gateway have failed"))
                        .hasSize(3);
                assertThat(log.lines()).noneMatch(line -> line.contains("stopped failing"));
            }
        });
    }

    @Test
    void actorsThatCannotStartAreSummarizedAndAreAHealthReasonUntilTheyStart() {
        var bank = new Bank(Bank.Failure.THROWN);
        Simulation.run(1, simulation -> {
            var system = simulation.provide(Bank.class, bank).system();
            try (var log = new CapturedLog()) {
                pingAll(simulation, CUSTOMERS);

                assertThat(log.stackTraces()).isEqualTo(1);
                assertThat(log.lines())
                        .noneMatch(line -> line.contains("refuse"))
                        .filteredOn(line -> line.matches("(WARN|ERROR).*"))
                        .hasSize(2);
            }
            simulation.advance(ofMinutes(10));
            assertThat(system.health().ready()).isTrue();
            assertThat(system.health().reasons()).singleElement().asString().contains("can't start: 62.");

            bank.isDown = false;
            pingAll(simulation, CUSTOMERS - 1);
            assertThat(system.health().reasons())
                    .singleElement()
                    .asString()
                    .contains("can't start: 1.", "/connection-61");
            assertThat(system.figures())
                    .anyMatch(each -> each.measure().name().equals("casty.unstartable.actors") && each.value() == 1);

            simulation.advance(ofMinutes(51));
            assertThat(system.health().reasons()).isEmpty();
        });
    }

    private static void pingAll(Simulation simulation, int count) {
        for (int each = 0; each < count; each++) {
            ConnectionRef.of(simulation.system(), each).send(new Connection.Ping());
        }
        simulation.runUntilIdle();
    }
}
