package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that whatever a reply reveals survives a crash. */
class UnstoredStateTest {
    record Reference() {}

    record Pay() {}

    record Discount() {}

    record Delete() {}

    record Collect() {}

    record Balance() {}

    record Fail() {}

    record Spend(long cents) {}

    record Quote() {}

    record CollectAndNotify() {}

    record Consult() {}

    record Book() {}

    @Actor
    @Durable
    @Keyed("turn_invoice")
    @Prefix("Invoice")
    static final class Invoice {
        private static final AtomicBoolean COIN = new AtomicBoolean();

        String reference = UUID.randomUUID().toString();

        /** Stands for a random value that two instances happen to share. */
        boolean isDiscounted = COIN.get();

        boolean isPaid;

        Invoice(String number) {}

        @On
        String reference(Reference query) {
            return reference;
        }

        @On
        boolean discount(Discount query) {
            return isDiscounted;
        }

        @On
        void pay(Pay payment) {
            isPaid = true;
        }

        @On
        void delete(Delete order, InvoiceContext ctx) {
            ctx.deleteState();
        }
    }

    @Actor
    @Durable
    @Prefix("Receipt")
    static final class Receipt {
        String reference = UUID.randomUUID().toString();

        @On
        String reference(Reference query) {
            return reference;
        }
    }

    @Actor(refusals = Declined.class)
    @Durable
    @Keyed("turn_purse")
    @Prefix("Purse")
    static final class Purse {
        long cents = 100;
        Map<String, List<Long>> bookings = new HashMap<>();
        private final World world;

        Purse(String name, @Provided World world) {
            this.world = world;
        }

        @On
        CompletionStage<Long> collect(Collect order) {
            return world.bank.thenApply(credit -> cents += credit);
        }

        @On
        CompletionStage<Long> collectAndNotify(CollectAndNotify order) {
            return collect(new Collect()).thenCombine(world.mail, (balance, sent) -> balance);
        }

        @On
        CompletionStage<Long> quote(Quote query) {
            return world.bank;
        }

        @On
        void spend(Spend order) {
            cents -= order.cents();
            bookings.computeIfAbsent("out", _ -> new ArrayList<>()).add(order.cents());
            if (cents < 0) {
                throw new Declined("overdrawn");
            }
        }

        @On
        void consult(Consult order, PurseContext ctx) {
            ctx.actor(AdviserRef.spec()).ask(order);
        }

        @On
        void book(Book order, PurseContext ctx, ReplyTo<Integer> reply) {
            var captured = bookings.computeIfAbsent("in", _ -> new ArrayList<>());
            ctx.pipeToSelf(
                    world.bank,
                    (self, credit) -> {
                        captured.add(credit);
                        reply.send(captured.size());
                    },
                    (self, failure) -> reply.fail(failure));
        }

        @On
        long balance(Balance query) {
            return cents;
        }

        @On
        void fail(Fail order) {
            throw new IllegalStateException("a bug");
        }
    }

    /** Makes the bank answer while its caller is blocked. */
    @Actor
    @Prefix("Adviser")
    static final class Adviser {
        private final World world;

        Adviser(@Provided World world) {
            this.world = world;
        }

        @On
        CompletionStage<Boolean> consult(Consult order, AdviserContext ctx) {
            world.bank.complete(20L);
            ctx.schedule(Duration.ofSeconds(1), new Pay());
            return world.mail;
        }

        @On
        void answer(Pay due) {
            world.mail.complete(true);
        }
    }

    private static InvoiceRef invoice(Simulation simulation) {
        return InvoiceRef.of(simulation.system(), "1");
    }

    private static PurseRef purse(Simulation simulation) {
        return PurseRef.of(simulation.system(), "1");
    }

    @Test
    void aRandomInitialValueSurvivesACrashWithoutCreatingAKeyedActor() {
        World.run((simulation, world) -> {
            simulation.slowDisk(Duration.ofMillis(5), Duration.ofMillis(5));
            var reference = invoice(simulation).ask(new Reference());

            simulation.crash();

            assertThat(invoice(simulation).ask(new Reference())).isEqualTo(reference);
            assertThat(InvoiceRef.all(simulation.system())).isEmpty();
        });
    }

    @Test
    void theValueExpiresUnlessTheActorGetsAState() {
        World.run((simulation, world) -> {
            var first = invoice(simulation).ask(new Reference());
            simulation.advance(Duration.ofHours(26));
            var second = invoice(simulation).ask(new Reference());
            assertThat(second).isNotEqualTo(first);

            simulation.crash();
            invoice(simulation).ask(new Pay());
            simulation.advance(Duration.ofHours(26));

            assertThat(invoice(simulation).ask(new Reference())).isEqualTo(second);
        });
    }

    @Test
    void theOtherSimpleValuesAreKeptWithIt() {
        World.run((simulation, world) -> {
            boolean isDiscounted = invoice(simulation).ask(new Discount());

            simulation.crash();
            Invoice.COIN.set(!isDiscounted);

            assertThat(invoice(simulation).ask(new Discount())).isEqualTo(isDiscounted);
        });
    }

    @Test
    void aValueThatAnAbortedTransactionHasReadIsKept() {
        World.run((simulation, world) -> {
            var invoice = invoice(simulation);
            var abort = catchThrowable(() -> simulation
                    .system()
                    .transaction(invoice)
                    .run(tx -> {
                        throw new Declined(invoice.within(tx).ask(new Reference()));
                    }));

            simulation.crash();

            assertThat(invoice(simulation).ask(new Reference())).isEqualTo(abort.getMessage());
            assertThat(InvoiceRef.all(simulation.system())).isEmpty();
        });
    }

    @Test
    void aDeletionForgetsTheValue() {
        World.run((simulation, world) -> {
            var reference = invoice(simulation).ask(new Reference());

            invoice(simulation).ask(new Delete());

            assertThat(invoice(simulation).ask(new Reference())).isNotEqualTo(reference);
        });
    }

    @Test
    void aNamedActorStoresItsRandomInitialValue() {
        World.run((simulation, world) -> {
            var reference = simulation.actor("receipt", ReceiptRef.spec()).ask(new Reference());

            simulation.crash();

            assertThat(simulation.actor("receipt", ReceiptRef.spec()).ask(new Reference()))
                    .isEqualTo(reference);
        });
    }

    @Test
    void theChangeOfACallbackIsStoredBeforeItsReply() {
        World.run((simulation, world) -> {
            simulation.slowDisk(Duration.ofMillis(5), Duration.ofMillis(5));
            var reply = purse(simulation).askAsync(new Collect());
            simulation.runUntilIdle();

            world.bank.complete(20L);
            assertThat(simulation.await(reply)).isEqualTo(120);
            simulation.crash();

            assertThat(purse(simulation).ask(new Balance())).isEqualTo(120);
        });
    }

    @Test
    void theReplyOfACallbackFailsIfItHasChangedAnEarlierInstance() {
        World.run((simulation, world) -> {
            var reply = purse(simulation).askAsync(new Collect());
            assertThatThrownBy(() -> purse(simulation).ask(new Fail())).isInstanceOf(ActorFailedException.class);
            assertThat(purse(simulation).ask(new Balance())).isEqualTo(100);

            world.bank.complete(20L);

            assertThatThrownBy(() -> simulation.await(reply)).hasStackTraceContaining("the changes are lost");
            assertThat(purse(simulation).ask(new Balance())).isEqualTo(100);
        });
    }

    /** Spends 10 cents in a transaction, during which the bank answers. */
    private static void abortWhileTheBankAnswers(Simulation simulation, World world) {
        simulation.runUntilIdle();
        var purse = purse(simulation);
        assertThatThrownBy(() -> simulation.system().transaction(purse).run(tx -> {
                    purse.within(tx).ask(new Spend(10));
                    world.bank.complete(20L);
                    throw new Declined("no");
                }))
                .isInstanceOf(Declined.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalKeepsTheChangeOfACallbackThatHasYetToReply(boolean isOnce) {
        World.run((simulation, world) -> {
            var reply = isOnce
                    ? purse(simulation).once("a").askAsync(new CollectAndNotify())
                    : purse(simulation).askAsync(new CollectAndNotify());
            simulation.runUntilIdle();
            world.bank.complete(20L);

            assertThatThrownBy(() -> purse(simulation).ask(new Spend(500))).isInstanceOf(Declined.class);
            world.mail.complete(true);

            assertThat(simulation.await(reply)).isEqualTo(120);
            simulation.crash();
            assertThat(purse(simulation).ask(new Balance())).isEqualTo(120);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theReplyOfACallbackFailsIfAnAbortUndoesItsChange(boolean isOnce) {
        World.run((simulation, world) -> {
            var reply = isOnce
                    ? purse(simulation).once("a").askAsync(new Collect())
                    : purse(simulation).askAsync(new Collect());

            abortWhileTheBankAnswers(simulation, world);

            assertThatThrownBy(() -> simulation.await(reply)).hasStackTraceContaining("the changes are lost");
            assertThat(purse(simulation).ask(new Balance())).isEqualTo(100);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAbortSparesTheReplyOfACallbackThatHasChangedNothing(boolean isOnce) {
        World.run((simulation, world) -> {
            var reply = isOnce
                    ? purse(simulation).once("a").askAsync(new Quote())
                    : purse(simulation).askAsync(new Quote());

            abortWhileTheBankAnswers(simulation, world);

            assertThat(simulation.await(reply)).isEqualTo(20);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplyWaitsForABlockedHandlerOnlyIfItsCallbackHasChangedAField(boolean changes) {
        World.run((simulation, world) -> {
            var reply = changes
                    ? purse(simulation).askAsync(new Collect())
                    : purse(simulation).askAsync(new Quote());
            var wasEarly = world.mail.thenApply(sent -> reply.isDone());

            purse(simulation).ask(new Consult());

            assertThat(wasEarly).isCompletedWithValue(!changes);
            assertThat(simulation.await(reply)).isEqualTo(changes ? 120 : 20);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallbackFailsIfItChangesACollectionThatHasBeenReplaced(boolean restarts) {
        World.run((simulation, world) -> {
            var reply = purse(simulation).askAsync(new Book());
            assertThatThrownBy(
                            restarts
                                    ? () -> purse(simulation).ask(new Fail())
                                    : () -> purse(simulation).ask(new Spend(500)))
                    .isInstanceOf(restarts ? ActorFailedException.class : Declined.class);

            world.bank.complete(20L);

            assertThatThrownBy(() -> simulation.await(reply))
                    .hasStackTraceContaining("a callback of /turn_purse-1 modified");
        });
    }

    @Test
    void aCallbackMayChangeACollectionThatItCapturedAfterARollback() {
        World.run((simulation, world) -> {
            assertThatThrownBy(() -> purse(simulation).ask(new Spend(500))).isInstanceOf(Declined.class);
            var reply = purse(simulation).askAsync(new Book());
            purse(simulation).ask(new Spend(1));

            world.bank.complete(20L);

            assertThat(simulation.await(reply)).isOne();
        });
    }
}
