package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.StableName;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.TestRun;
import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.seeds.Seed;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Traces name the right parties, and contain no sensitive values. */
class TraceTest {
    private static final String SECRET = "4711";
    private static final String CARD = "1234, [" + SECRET + "]";

    record Pay(int cents) {}

    record Charge(@Sensitive String card, int cents) {}

    record Charged(int cents) {}

    record Renamed(@Sensitive @StableName("old") String code) {}

    record Printed(@Sensitive String code) {
        @Override
        public String toString() {
            return "the code is " + code;
        }
    }

    record Batch(String name, List<Charge> charges) {}

    record Opaque(Object content) {}

    record LastCharge() {}

    /** No actor handles this message, so it has no codec. */
    record Unknown(List<Printed> codes) {}

    @Actor
    @Prefix("TracedGateway")
    static class Gateway {
        @On
        Charged charge(Charge charge) {
            return new Charged(charge.cents());
        }

        @On
        Charge last(LastCharge query) {
            return new Charge(CARD, 1);
        }

        @On
        void renamed(Renamed message) {}

        @On
        void printed(Printed message) {}

        @On
        void batch(Batch message) {}

        @On
        void opaque(Opaque message) {}
    }

    @Actor
    @Durable
    @Prefix("TracedWallet")
    static class Wallet {
        final TracedGatewayRef gateway;
        int paid;

        Wallet(TracedGatewayRef gateway) {
            this.gateway = gateway;
        }

        @On
        void pay(Pay payment, TracedWalletContext ctx) {
            ctx.deliverTo(gateway).send(new Charge(CARD, payment.cents()));
        }

        @On
        void charged(Charged receipt) {
            paid += receipt.cents();
        }
    }

    @CastyTest
    private @interface Defaults {}

    private static <S> String traceOf(Class<S> simulation, Consumer<S> test) throws Throwable {
        var seed = Seed.of(1);
        var run = new TestRun(seed, new Decisions(seed.mask()), true, Defaults.class.getAnnotation(CastyTest.class));
        run.runAndClose("traced", () -> test.accept(simulation.cast(run.parameter(simulation))));
        return run.trace().replaceAll(" +", " ");
    }

    @Test
    void aDeliveryAndItsReplyShowTheirSenders() throws Throwable {
        var trace = traceOf(Simulation.class, sim -> {
            var gateway = sim.actor("gateway", TracedGatewayRef.spec());
            sim.actor("wallet", TracedWalletRef.spec(gateway)).ask(new Pay(19));
            sim.runUntilIdle();
        });

        assertThat(trace)
                .containsSubsequence(
                        "/wallet -> /gateway Charge[card=..., cents=19]", "/gateway -> /wallet Charged[cents=19]")
                .doesNotContain(SECRET, "/wallet -> /wallet");
    }

    @Test
    void aDeliveryInAClusterAndItsReplyShowTheirSenders() throws Throwable {
        var trace = traceOf(ClusterSimulation.class, cluster -> {
            var here = ClusterScope.cluster().onThisNode();
            var gateway =
                    cluster.node(1).actor("gateway", TracedGatewayRef.spec().scope(here));
            gateway.ask(new LastCharge());
            var remote =
                    cluster.node(0).actor("gateway", TracedGatewayRef.spec().scope(here));
            cluster.node(0)
                    .actor("wallet", TracedWalletRef.spec(remote).scope(here))
                    .ask(new Pay(19));
            remote.ask(new LastCharge());
            cluster.advance(Duration.ofSeconds(1));
        });

        assertThat(trace)
                .containsSubsequence(
                        "/wallet@node-0 -> /gateway@node-1 Charge[card=..., cents=19]",
                        "/gateway@node-1 -> /wallet@node-0 Charged[cents=19]")
                .doesNotContain(SECRET);
    }

    @Test
    void operationsAppearAsCallsWithoutTheirSensitiveArguments() throws Throwable {
        var trace = traceOf(Simulation.class, sim -> {
            var ada = sim.actor("ada", PurseRef.spec());
            ada.once("first").deposit(50, CARD);
            ada.register("visa", new Purse.Card("Ada", CARD));
            ada.pay(sim.actor("shop", PurseRef.spec()), 30);
            sim.runUntilIdle();
            sim.system().stop(ada);
            sim.runUntilIdle();
            ada.send().deposit(1, CARD);
            sim.runUntilIdle();
        });

        assertThat(trace)
                .containsSubsequence(
                        "test -> /ada Purse.deposit(cents=50, card=...) = 50",
                        "Purse.register(name=visa, owned=[holder=Ada, pan=...])",
                        "/ada -> /shop Purse.credit(cents=30)",
                        "/ada does not get Purse.deposit: ")
                .doesNotContain(SECRET, "PurseOp");
    }

    @Test
    void sensitiveValuesAreRedactedWhereverTheyOccur() throws Throwable {
        var trace = traceOf(Simulation.class, sim -> {
            var gateway = sim.actor("gateway", TracedGatewayRef.spec());
            gateway.send(new Renamed(SECRET));
            gateway.send(new Printed(SECRET));
            gateway.send(new Batch("today", List.of(new Charge(CARD, 2))));
            gateway.send(new Opaque(new Charge(CARD, 3)));
            gateway.ask(new LastCharge());
            sim.probe(Unknown.class).send(new Unknown(List.of(new Printed(SECRET))));
            sim.runUntilIdle();
        });

        assertThat(trace)
                .contains(
                        "Renamed[old=...]",
                        "Printed[code=...]",
                        "Batch[name=today, charges=[[card=..., cents=2]]]",
                        "Opaque[content=Charge[card=...",
                        "LastCharge[] = Charge[card=..., cents=1]",
                        "Unknown[...]")
                .doesNotContain(SECRET);
    }

    @CastyTest
    void theAssertionErrorsOfAFakeAreRedacted(Simulation sim) {
        var gateway = sim.fake("gateway", TracedGatewayRef.class).ignore(Charge.class);
        gateway.ref().send(new Charge(CARD, 19));

        assertThatThrownBy(() -> gateway.expect(new Charge(SECRET, 19)))
                .hasMessageContaining("got Charge[card=..., cents=19], which differs in a value that is not shown")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void aLongTraceShowsItsEnd() throws Throwable {
        var trace = traceOf(Simulation.class, sim -> {
            var probe = sim.probe(Pay.class);
            for (int cents = 1; cents <= 6_000; cents++) {
                probe.send(new Pay(cents));
                sim.runUntilIdle();
            }
        });

        assertThat(trace).startsWith(" ... earlier lines are omitted").endsWith("Pay[cents=6000]\n");
    }
}
