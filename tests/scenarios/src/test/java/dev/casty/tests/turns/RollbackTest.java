package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorRef;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.SaveState;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.Simulation;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares a run in which a message is rolled back with one in which it never comes. */
class RollbackTest {
    /** Its change can't be encoded, which aborts a transaction whose other participant has been prepared. */
    @Actor
    @Durable
    @Keyed("turn_vault")
    @Prefix("Vault")
    static final class Vault {
        record Jam() {}

        private boolean isJammed;

        Vault(String name) {}

        @On
        void jam(Jam order) {
            isJammed = true;
        }

        @SaveState
        int save() {
            if (isJammed) {
                throw new IllegalStateException("jammed");
            }
            return 0;
        }

        @LoadState
        void load(int state) {}
    }

    enum Cause {
        REFUSAL,
        REFUSED_ONCE_REQUEST,
        ABORT,
        ABORT_AFTER_PREPARE
    }

    private static void rollBack(Simulation simulation, ShopRef shop, Shop.Action action, Cause cause) {
        rollBack(
                simulation,
                cause,
                shop,
                () -> shop.ask(new Shop.Act(action, true)),
                () -> shop.once("a").ask(new Shop.Act(action, true)),
                tx -> shop.within(tx).ask(new Shop.Act(action, false)));
    }

    private static void rollBack(
            Simulation simulation,
            Cause cause,
            ActorRef actor,
            Runnable refusedAsk,
            Runnable refusedRequest,
            Consumer<Transaction> ask) {
        var vault = VaultRef.of(simulation.system(), "1");
        assertThatThrownBy(() -> {
                    switch (cause) {
                        case REFUSAL -> refusedAsk.run();
                        case REFUSED_ONCE_REQUEST -> refusedRequest.run();
                        case ABORT ->
                            simulation.system().transaction(actor).run(tx -> {
                                ask.accept(tx);
                                throw new Declined("no");
                            });
                        case ABORT_AFTER_PREPARE ->
                            simulation.system().transaction(actor, vault).run(tx -> {
                                ask.accept(tx);
                                vault.within(tx).ask(new Vault.Jam());
                            });
                    }
                })
                .isInstanceOfAny(Declined.class, TransactionAbortedException.class);
    }

    /** Returns what an open shop does after the given step. */
    private static List<String> traceAfter(BiConsumer<Simulation, ShopRef> step) {
        return World.run((simulation, world) -> {
                    var shop = ShopRef.of(simulation.system(), "1");
                    shop.ask(new Shop.Open());
                    shop.send(new Shop.Postponed());
                    simulation.runUntilIdle();

                    step.accept(simulation, shop);

                    simulation.advance(Duration.ofSeconds(80));
                    world.bank.complete(20L);
                    simulation.advance(Duration.ofSeconds(1));
                    long cents = shop.ask(new Shop.Close());
                    simulation.advance(Duration.ofSeconds(1));
                    world.log.add(cents + " cents");
                })
                .log;
    }

    @Test
    void anOpenShopFinishesItsWork() {
        assertThat(traceAfter((simulation, shop) -> {}))
                .containsExactlyInAnyOrder(
                        "shop starts",
                        "refund requested",
                        "clerk starts",
                        "stashed",
                        "idle",
                        "clerk ticks",
                        "earlier timer",
                        "unstashed",
                        "clerk stops",
                        "clerk has left",
                        "120 cents");
    }

    static Stream<Arguments> combinations() {
        return Stream.of(Shop.Action.values())
                .flatMap(action -> Stream.of(Cause.values()).map(cause -> Arguments.of(action, cause)));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void aMessageThatIsRolledBackEqualsNoMessage(Shop.Action action, Cause cause) {
        assertThat(traceAfter((simulation, shop) -> rollBack(simulation, shop, action, cause)))
                .isEqualTo(traceAfter((simulation, shop) -> {}));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void theSameActionLeavesATraceIfItsHandlerSucceeds(Shop.Action action) {
        assertThat(traceAfter((simulation, shop) -> shop.ask(new Shop.Act(action, false))))
                .isNotEqualTo(traceAfter((simulation, shop) -> shop.ask(new Shop.Act(Shop.Action.NOTHING, false))));
    }

    static Stream<Arguments> changesOfABehavior() {
        return Stream.of(Till.Change.values())
                .flatMap(change -> Stream.of(Cause.values()).map(cause -> Arguments.of(change, cause)));
    }

    @ParameterizedTest
    @MethodSource("changesOfABehavior")
    void aCallbackStillReachesItsBehaviorAfterARollback(Till.Change change, Cause cause) {
        World.run((simulation, world) -> {
            var till = TillRef.of(simulation.system(), "1");
            till.ask(new Till.Open());
            till.ask(new Till.Deposit());

            rollBack(
                    simulation,
                    cause,
                    till,
                    () -> till.ask(new Till.Act(change, true)),
                    () -> till.once("a").ask(new Till.Act(change, true)),
                    tx -> till.within(tx).ask(new Till.Act(change, false)));
            world.bank.complete(20L);
            simulation.runUntilIdle();
            simulation.crash();

            assertThat(TillRef.of(simulation.system(), "1").ask(new Till.Count()))
                    .isEqualTo("120 [20]");
        });
    }

    @Test
    void aTransientFieldIsDerivedAgainByANewInstance() {
        World.run((simulation, world) -> {
            var ledger = LedgerRef.of(simulation.system(), "1");
            ledger.ask(new Ledger.Book(10));

            assertThatThrownBy(() -> ledger.ask(new Ledger.Book(-50))).isInstanceOf(Declined.class);
            assertThat(ledger.ask(new Ledger.Book(1))).isEqualTo(11);
            assertThatThrownBy(() -> simulation.system().transaction(ledger).run(tx -> {
                        ledger.within(tx).ask(new Ledger.Book(50));
                        throw new Declined("no");
                    }))
                    .isInstanceOf(Declined.class);

            assertThat(ledger.ask(new Ledger.Book(1))).isEqualTo(12);
            assertThat(world.count("ledger starts")).isEqualTo(3);
        });
    }

    @Test
    void anAbortUndoesAChangeOfOnlyATransientField() {
        World.run((simulation, world) -> {
            var ledger = LedgerRef.of(simulation.system(), "1");
            ledger.ask(new Ledger.Book(10));

            assertThatThrownBy(() -> simulation.system().transaction(ledger).run(tx -> {
                        ledger.within(tx).ask(new Ledger.Reserve(5));
                        throw new Declined("no");
                    }))
                    .isInstanceOf(Declined.class);

            assertThat(ledger.ask(new Ledger.Book(1))).isEqualTo(11);
        });
    }

    @Test
    void aNewInstanceIsReportedOnlyIfItEndsWork() {
        try (var log = new CapturedLog()) {
            World.run((simulation, world) -> {
                var ledger = LedgerRef.of(simulation.system(), "1");
                assertThatThrownBy(() -> ledger.ask(new Ledger.Book(-50))).isInstanceOf(Declined.class);
                simulation.runUntilIdle();
                assertThat(log.lines()).noneMatch(line -> line.startsWith("WARN"));

                ledger.ask(new Ledger.Hire());
                assertThatThrownBy(() -> ledger.ask(new Ledger.Book(-50))).isInstanceOf(Declined.class);
                simulation.runUntilIdle();

                assertThat(world.log).contains("auditor stops");
                assertThat(log.lines())
                        .anyMatch(line ->
                                line.startsWith("WARN") && line.contains("needs a new instance after a rollback"));
            });
        }
    }
}
