package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that refused sends and dropped callbacks are reported, in few log lines. */
class ReportedLossesTest {
    private static final int MANY = 50;

    record Pay() {}

    record Overdraw() {}

    record Delegate() {}

    @Actor
    @Durable
    @Keyed("turn_payer")
    @Prefix("Payer")
    static final class Payer {
        private final World world;

        Payer(int number, @Provided World world) {
            this.world = world;
        }

        @On
        void pay(Pay order, PayerContext ctx) {
            ctx.pipeToSelf(world.bank, (self, cents) -> {}, (self, failure) -> {});
        }

        @On
        void delegate(Delegate order, PayerContext ctx) {
            ctx.actor("courier", CourierRef.spec()).ask(new Pay());
        }

        @On
        void overdraw(Overdraw order, PayerContext ctx) {
            ctx.refuse(new IllegalArgumentException("overdraft"));
        }
    }

    @Actor
    @Prefix("Courier")
    static final class Courier {
        private final World world;

        Courier(@Provided World world) {
            this.world = world;
        }

        @On
        void pay(Pay order, CourierContext ctx) {
            ctx.pipeToSelf(world.bank, (self, cents) -> {}, (self, failure) -> {});
        }

        @On
        void overdraw(Overdraw order, CourierContext ctx) {
            ctx.refuse(new IllegalArgumentException("overdraft"));
        }
    }

    /** Returns the log of a run, including its shutdown. */
    private static List<String> logOf(BiConsumer<Simulation, World> test) {
        try (var log = new CapturedLog()) {
            World.run((simulation, world) -> {
                test.accept(simulation, world);
                simulation.restart();
            });
            return log.lines();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyRefusedSendIsADeadLetterAndTheFirstIsLogged(boolean isDurable) {
        var log = logOf((simulation, world) -> {
            var events = simulation.events();
            for (int number = 0; number < MANY; number++) {
                if (isDurable) {
                    PayerRef.of(simulation.system(), number).send(new Overdraw());
                } else {
                    simulation.actor("courier", CourierRef.spec()).send(new Overdraw());
                }
            }
            simulation.runUntilIdle();

            assertThat(events.received(SystemEvent.DeadLetter.class))
                    .hasSize(MANY)
                    .allMatch(each -> each.message().equals(new Overdraw()));
        });

        assertThat(log).singleElement().asString().contains("INFO", "its handler refused it");
    }

    @Test
    void aShutdownWarnsOnceOfTheCallbacksOfADurableClass() {
        var log = logOf((simulation, world) -> {
            for (int number = 0; number < MANY; number++) {
                PayerRef.of(simulation.system(), number).ask(new Pay());
            }
        });

        assertThat(log).singleElement().asString().contains("WARN", "pipeToSelf", "shutting down");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShutdownMentionsTheCallbackOfAnActorWithoutAState(boolean isChild) {
        var log = logOf((simulation, world) -> {
            if (isChild) {
                PayerRef.of(simulation.system(), 1).ask(new Delegate());
            } else {
                simulation.actor("courier", CourierRef.spec()).ask(new Pay());
            }
        });

        assertThat(log).singleElement().asString().contains("INFO", "/courier drops a pending pipeToSelf");
    }

    @Test
    void aShutdownLogsNothingAboutCallbacksThatHaveRun() {
        var log = logOf((simulation, world) -> {
            PayerRef.of(simulation.system(), 1).ask(new Pay());
            simulation.actor("courier", CourierRef.spec()).ask(new Pay());
            world.bank.complete(1L);
        });

        assertThat(log).isEmpty();
    }

    @Test
    void aNodeThatLeavesWarnsOfTheCallbacksThatItDrops() {
        try (var log = new CapturedLog()) {
            ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
                var world = new World();
                cluster.provide(0, World.class, world).provide(1, World.class, world);
                for (int number = 0; number < 10; number++) {
                    PayerRef.of(cluster.node(0), number).ask(new Pay());
                }

                cluster.leave(1);

                assertThat(log.lines())
                        .filteredOn(each -> each.contains("drops a pending pipeToSelf"))
                        .hasSize(1);
            });
        }
    }
}
