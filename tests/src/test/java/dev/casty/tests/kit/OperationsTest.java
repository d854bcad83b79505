package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskTimeoutException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.alone.Alone;
import dev.casty.testkit.alone.Effect;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Fakes, probes and {@link Alone} take the refs of actors with operations, and name an operation after its method. */
class OperationsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final String ADVICE = "To deliver a call of Purse.credit, write deliverTo(...).send().credit(...)";

    record Refund(PurseRef customer, boolean isRepeatable) {}

    /** Has no operations, so its {@code deliverTo} returns the whole ref. */
    @Actor
    @Durable
    @Prefix("Refunder")
    static final class Refunder {
        int refunds;

        @On
        void refund(Refund refund, RefunderContext ctx) {
            refunds++;
            var customer = ctx.deliverTo(refund.customer());
            if (refund.isRepeatable()) {
                customer.once("refund").credit(5);
            } else {
                customer.credit(5);
            }
        }
    }

    @CastyTest
    void aFakeAnswersEveryFormOfCall(Simulation sim) {
        var fake = sim.fake("purse", PurseRef.class).answer(PurseOp.Withdraw.class, call -> 100 - call.cents());
        var purse = fake.ref();

        assertThat(purse.withdraw(1)).isEqualTo(99);
        assertThat(purse.ask(TIMEOUT).withdraw(2)).isEqualTo(98);
        assertThat(sim.await(purse.askAsync().withdraw(3))).isEqualTo(97);
        assertThat(sim.await(purse.askAsync(TIMEOUT).withdraw(4))).isEqualTo(96);
        assertThat(purse.once("a").withdraw(5)).isEqualTo(95);
        assertThat(purse.once("b").ask(TIMEOUT).withdraw(6)).isEqualTo(94);
        assertThat(sim.await(purse.once("c").askAsync().withdraw(7))).isEqualTo(93);
        assertThat(purse.once("till", 1).withdraw(8)).isEqualTo(92);
        purse.send().withdraw(9);

        for (int cents = 1; cents <= 9; cents++) {
            fake.expect(new PurseOp.Withdraw(cents));
        }
    }

    @CastyTest
    void aFakeWithoutAnAnswerShowsTheCodeThatAddsOne(Simulation sim) {
        var purse = sim.fake("purse", PurseRef.class).ref();

        assertThatThrownBy(() -> purse.withdraw(1))
                .hasMessageContaining(
                        "has no answer to Purse.withdraw: stub one with answer(PurseOp.Withdraw.class, ...)");
    }

    @Test
    void aReplyOfTheWrongTypeNamesTheOperation() {
        assertThatThrownBy(() -> Simulation.run(
                        1,
                        sim -> sim.fake("purse", PurseRef.class)
                                .answer(PurseOp.Withdraw.class, call -> "nothing")
                                .ref()
                                .withdraw(1)))
                .hasStackTraceContaining("answers Purse.withdraw with a String, but the reply type is Long");
    }

    @CastyTest
    void aTimeoutNamesTheOperation(Simulation sim) {
        var purse = sim.fake("purse", PurseRef.class).ignore(PurseOp.class).ref();

        assertThatThrownBy(purse::balance)
                .isInstanceOf(AskTimeoutException.class)
                .hasMessageContaining("/purse did not answer Purse.balance within");
    }

    @CastyTest
    void aFailedExpectationNamesBothOperations(Simulation sim) {
        var fake = sim.fake("purse", PurseRef.class);
        fake.ref().send().deposit(5, "4711");

        assertThatThrownBy(() -> fake.expect(PurseOp.Withdraw.class))
                .hasMessageContaining("expected a call of Purse.withdraw, but got Purse.deposit(cents=5, card=...)")
                .hasMessageNotContaining("4711");
        assertThatThrownBy(() -> fake.skipTo(PurseOp.Balance.class))
                .hasMessageContaining("expected a call of Purse.balance, but got nothing");
    }

    @CastyTest
    void aProbeReceivesOperations(Simulation sim) {
        var probe = sim.probe(PurseOp.Credit.class);
        probe.send(new PurseOp.Credit(1));
        probe.send(new PurseOp.Credit(2));

        assertThat(probe.expect(PurseOp.Credit.class).cents()).isOne();
        assertThatThrownBy(() -> probe.expect(new PurseOp.Credit(3)))
                .hasMessageContaining("expected Purse.credit(cents=3), but got Purse.credit(cents=2)");
    }

    @CastyTest
    void aPaymentIsMadeOnceAcrossACrash(Simulation sim) {
        var ada = sim.actor("ada", PurseRef.spec());
        ada.deposit(100, "4711");
        var _ = ada.once("order-7").askAsync().pay(sim.actor("shop", PurseRef.spec()), 30);
        sim.runPartly();

        sim.crash();

        var shop = sim.actor("shop", PurseRef.spec());
        assertThat(sim.actor("ada", PurseRef.spec()).once("order-7").pay(shop, 30))
                .isEqualTo(70);
        sim.advance(Duration.ofMinutes(1));
        assertThat(shop.balance()).isEqualTo(30);
    }

    @Test
    void aHandlerAloneRecordsItsCallsAndDeliveries() {
        var alone = Alone.with(PurseContext.class).answer(PurseOp.Withdraw.class, call -> 0L);
        var purse = new Purse();

        purse.collect(alone.ref("ada", PurseRef.class), 50);
        long left = purse.pay(alone.ref("shop", PurseRef.class), 30, alone.context());

        assertThat(left).isEqualTo(20);
        assertThat(alone.effects())
                .containsExactly(
                        new Effect.Asked("/ada", new PurseOp.Withdraw(50)),
                        new Effect.Delivered("/shop", new PurseOp.Credit(30)));
    }

    @Test
    void aHandlerAloneShowsTheCodeThatStubsACall() {
        var payer = Alone.with(PurseContext.class).ref("ada", PurseRef.class);

        assertThatThrownBy(() -> new Purse().collect(payer, 50))
                .hasMessage("the ask of /ada with Purse.withdraw has no stubbed reply: add one with"
                        + " answer(PurseOp.Withdraw.class, ...)");
    }

    @CastyTest
    void anAskThroughDeliverToShowsHowToSend(Simulation sim) {
        var customer = sim.actor("ada", PurseRef.spec());
        var refunder = sim.actor("refunder", RefunderRef.spec());

        assertThatThrownBy(() -> refunder.ask(new Refund(customer, false))).hasMessageContaining(ADVICE);
        assertThatThrownBy(() -> refunder.ask(new Refund(customer, true))).hasMessageContaining(ADVICE);
    }

    @Test
    void anAskThroughDeliverToShowsHowToSendInAHandlerAlone() {
        var alone = Alone.with(RefunderContext.class);
        var refund = new Refund(alone.ref("ada", PurseRef.class), false);

        assertThatThrownBy(() -> new Refunder().refund(refund, alone.context()))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageEndingWith(ADVICE);
    }
}
