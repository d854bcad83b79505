package dev.casty.tests.limits;

import static dev.casty.tests.limits.Meters.figure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class LimitTest {
    private static final int NODES = 3;
    private static final int MAILS = 40;

    private static void runFor(int seconds, MailServer server, Consumer<Duration> advance) {
        for (int step = 0; step < 2 * seconds; step++) {
            advance.accept(Duration.ofMillis(500));
            server.finishAll();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothLimitsHoldWhileTheServiceFailsAndTheLimiterMoves(boolean isShared) {
        Consumer<ClusterSimulation> test = sim -> {
            var server = new MailServer();
            IntStream.range(0, NODES).forEach(node -> sim.provide(node, MailServer.class, server));
            server.isDown = true;
            IntStream.range(0, MAILS)
                    .forEach(each ->
                            SubscriberRef.of(sim.node(each % NODES), each).ask(new Subscriber.Notify()));
            for (int node = 0; node < NODES; node++) {
                runFor(sim.chance().upTo(20), server, sim::advance);
                sim.advance(sim.chance().upTo(Duration.ofMillis(300)));
                sim.kill(node);
                runFor(sim.chance().upTo(15), server, sim::advance);
                sim.restart(node);
                runFor(5, server, sim::advance);
            }
            server.isDown = false;
            runFor(120, server, sim::advance);

            assertThat(server.sent).hasSize(MAILS);
            assertThat(server.mostAtOnce).isLessThanOrEqualTo(4);
            assertThat(server.mostStartsWithin(10_000)).isEqualTo(10);

            // All four permits are available again.
            sim.advance(Duration.ofSeconds(40));
            IntStream.range(0, 5)
                    .forEach(each -> SubscriberRef.of(sim.node(0), each).ask(new Subscriber.Notify()));
            sim.advance(Duration.ofSeconds(3));
            assertThat(server.running).hasSize(4);
        };
        Seeds.forEach(Depth.of(2, 3, 1_000), seed -> {
            if (isShared) {
                ClusterSimulation.runWithSharedJournal(seed, NODES, test);
            } else {
                ClusterSimulation.run(seed, NODES, test);
            }
        });
    }

    @Test
    void waitingIsAQueueInOrderAndNoFailure() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server);
            for (int each = 0; each < 200; each++) {
                SubscriberRef.of(sim.system(), each).ask(new Subscriber.Notify());
                sim.advance(Duration.ofMillis(1));
            }
            runFor(148, server, sim::advance);

            assertThat(server.sent).hasSizeBetween(130, 150).allMatch(each -> each < server.sent.size());
            assertThat(figure(sim.system(), "casty.limit.waiting")).isEqualTo(200 - server.sent.size());
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void aRestartedProcessGetsThePermitsOfItsPredecessorAtOnce() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server);
            IntStream.range(0, 4)
                    .forEach(each -> SubscriberRef.of(sim.system(), each).ask(new Subscriber.Notify()));
            sim.advance(Duration.ofSeconds(1));
            assertThat(server.starts).hasSize(4);

            sim.crash();
            SubscriberRef.of(sim.system(), 4).ask(new Subscriber.Notify());
            sim.advance(Duration.ofSeconds(2));

            assertThat(server.starts).hasSizeGreaterThan(4);
        });
    }

    @Test
    void aWithdrawnCallLeavesTheQueue() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server);
            IntStream.range(0, 30)
                    .forEach(each -> SubscriberRef.of(sim.system(), each)
                            .ask(new Subscriber.NotifyWithin(Duration.ofSeconds(4))));
            runFor(5, server, sim::advance);
            assertThat(figure(sim.system(), "casty.limit.waiting")).isZero();
            runFor(30, server, sim::advance);
            assertThat(server.starts).hasSize(10);
        });
    }

    @Test
    void aLimitWhoseAttemptsDoNotEndIsReportedUntilOneDoes() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                var server = new MailServer();
                sim.provide(MailServer.class, server);
                IntStream.range(0, 4)
                        .forEach(each -> SubscriberRef.of(sim.system(), each)
                                .ask(new Subscriber.NotifyWithin(Duration.ofSeconds(5))));
                sim.advance(Duration.ofSeconds(10));
                SubscriberRef.of(sim.system(), 4).ask(new Subscriber.Notify());
                sim.advance(Duration.ofSeconds(45));
                assertThat(sim.system().health().reasons()).isEmpty();

                sim.advance(Duration.ofSeconds(100));
                assertThat(sim.system().health().reasons())
                        .singleElement()
                        .asString()
                        .contains("the limit mail makes no progress");

                runFor(1, server, sim::advance);
                assertThat(sim.system().health().reasons()).isEmpty();
            });
            assertThat(log.lines())
                    .filteredOn(each -> each.contains("makes no progress"))
                    .hasSize(2)
                    .allMatch(each -> each.startsWith("WARN"));
        }
    }

    @Test
    void waitingForTheNextPeriodIsNoStall() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server)
                    .limit(LimitOverride.of("mail").starts(1).per(Duration.ofHours(1)));
            IntStream.range(0, 2)
                    .forEach(each -> SubscriberRef.of(sim.system(), each).ask(new Subscriber.Notify()));
            runFor(90, server, sim::advance);

            assertThat(server.sent).hasSize(1);
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void aDeliveryThatHasReachedTheQueueAfterAFailoverIsNotStuck() {
        ClusterSimulation.runWithSharedJournal(1, NODES, sim -> {
            var server = new MailServer();
            IntStream.range(0, NODES).forEach(node -> sim.provide(node, MailServer.class, server));
            sim.limit(LimitOverride.of("mail").starts(1).per(Duration.ofHours(1)));
            IntStream.range(0, 10)
                    .forEach(each -> SubscriberRef.of(sim.node(0), each).ask(new Subscriber.Notify()));
            runFor(1, server, sim::advance);
            sim.kill(2);
            sim.advance(Duration.ofSeconds(80));

            assertThat(figure(sim.node(0), "casty.limit.waiting") + figure(sim.node(1), "casty.limit.waiting"))
                    .isEqualTo(9);
            assertThat(figure(sim.node(0), "casty.effects.stuck") + figure(sim.node(1), "casty.effects.stuck"))
                    .isZero();
        });
    }

    @Test
    void anOverrideHoldsOnAllNodesAndAfterTheirRestart() {
        ClusterSimulation.run(1, NODES, sim -> {
            var server = new MailServer();
            IntStream.range(0, NODES).forEach(node -> sim.provide(node, MailServer.class, server));
            sim.limit(LimitOverride.of("mail").concurrent(2));
            sim.kill(0);
            sim.restart(0);
            sim.advance(Duration.ofSeconds(10));
            IntStream.range(0, 20)
                    .forEach(each -> SubscriberRef.of(sim.node(1), each).ask(new Subscriber.Notify()));
            runFor(15, server, sim::advance);

            assertThat(server.mostAtOnce).isEqualTo(2);
            assertThat(server.mostStartsWithin(10_000))
                    .as("the declared number")
                    .isEqualTo(10);
        });
    }

    @Test
    void anOverrideWithoutEffectIsLogged() {
        try (var log = new CapturedLog()) {
            ActorSystem.builder()
                    .limit(LimitOverride.of("mail").starts(5))
                    .limit(LimitOverride.of("mial").starts(5))
                    .build()
                    .close();

            assertThat(log.lines())
                    .filteredOn(each -> each.contains("is configured"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "limit mial", "bank, ", "mail");
        }
    }

    @Test
    void anOverrideMustHaveAValidNameAndPositiveNumbers() {
        var mail = LimitOverride.of("mail");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> mail.concurrent(0))
                .withMessage("concurrent of the limit mail must be positive, but was 0");
        assertThatIllegalArgumentException().isThrownBy(() -> mail.starts(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> mail.per(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> LimitOverride.of("e mail"));
    }
}
