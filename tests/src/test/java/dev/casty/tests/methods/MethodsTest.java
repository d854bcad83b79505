package dev.casty.tests.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskTimeoutException;
import dev.casty.RequestConflictException;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MethodsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static PurseRef purse(Simulation sim, String owner) {
        return PurseRef.of(sim.system(), owner);
    }

    @CastyTest
    void aRoomPassesLinesOnAndNoticesWhoHasLeft(Simulation sim) {
        var room = RoomRef.of(sim.system(), "tea");
        var ada = sim.actor("ada", MemberRef.spec());
        var bob = sim.actor("bob", MemberRef.spec());
        room.join("ada", ada);
        room.say("ada", "hello");

        assertThat(room.join("bob", bob)).containsExactly("ada: hello");
        var heard = bob.askAsync().next();
        ada.send().quit();

        assertThat(sim.await(heard)).isEqualTo("room: ada has left");
    }

    @CastyTest
    void aCallEndsAtItsOwnTimeout(Simulation sim) {
        var ada = sim.actor("ada", MemberRef.spec());
        var start = sim.now();

        assertThatThrownBy(() -> ada.ask(MINUTE).next()).isInstanceOf(AskTimeoutException.class);
        assertThatThrownBy(() -> sim.await(ada.askAsync(MINUTE).next())).hasCauseInstanceOf(AskTimeoutException.class);

        assertThat(sim.now().minus(start)).isBetween(MINUTE.multipliedBy(2), MINUTE.multipliedBy(3));
    }

    @CastyTest
    void aRefusalRollsBackTheStateAndTheDelivery(Simulation sim) {
        var ada = purse(sim, "ada");
        var shop = purse(sim, "shop");
        ada.deposit(10);

        assertThatThrownBy(() -> ada.pay(shop, 11)).isInstanceOf(Rejected.class);
        assertThat(ada.pay(shop, 4)).isEqualTo(6);
        sim.crash();
        sim.advance(MINUTE);

        assertThat(purse(sim, "ada").balance()).isEqualTo(6);
        assertThat(purse(sim, "shop").balance()).isEqualTo(4);
    }

    @CastyTest
    void aDeliveryToAnExistingActorCreatesNone(Simulation sim) {
        purse(sim, "ada").deposit(10);

        purse(sim, "ada").payExisting(purse(sim, "shpo"), 4);
        sim.advance(MINUTE);

        assertThat(PurseRef.find(sim.system(), "shpo")).isEmpty();
    }

    @CastyTest
    void eachFormOfOnceRepeatsTheFirstReply(Simulation sim) {
        var ada = purse(sim, "ada");

        assertThat(ada.once("a").deposit(5)).isEqualTo(5);
        assertThat(ada.once("a").ask(MINUTE).deposit(5)).isEqualTo(5);
        assertThat(sim.await(ada.once("a").askAsync().deposit(5))).isEqualTo(5);
        assertThat(sim.await(ada.once("a").askAsync(MINUTE).deposit(5))).isEqualTo(5);
        assertThat(ada.once("a").ask(new PurseOp.Deposit(5))).isEqualTo(5);
        assertThat(ada.once("till", 1).deposit(2)).isEqualTo(7);
        assertThat(ada.once("till", 1).ask(MINUTE).deposit(2)).isEqualTo(7);

        assertThatThrownBy(() -> ada.once("a").withdraw(5)).isInstanceOf(RequestConflictException.class);
        assertThat(ada.balance()).isEqualTo(7);
    }

    @CastyTest
    void aTransactionCommitsItsOperationsTogetherOrNotAtAll(Simulation sim) {
        var ada = purse(sim, "ada");
        var bob = purse(sim, "bob");
        ada.deposit(10);

        assertThat(transfer(sim, ada, bob, 7)).isEqualTo(3);
        assertThatThrownBy(() -> transfer(sim, ada, bob, 7)).isInstanceOf(Rejected.class);

        assertThat(bob.balance()).isEqualTo(7);
    }

    private static long transfer(Simulation sim, PurseRef from, PurseRef to, long cents) {
        return sim.system().transaction(from, to).call(tx -> {
            to.within(tx).deposit(cents);
            return from.within(tx).withdraw(cents);
        });
    }

    @CastyTest
    void anAuctionRefundsTheOutbidAndPaysTheSeller(Simulation sim) {
        startAuction(sim);
        sim.advance(MINUTE.multipliedBy(10));

        var lot = LotRef.of(sim.system(), "vase");
        assertThat(lot.status()).isEqualTo(new Lot.Status("bob", 8, true));
        assertThat(Stream.of("ada", "bob", "seller")
                        .map(each -> purse(sim, each).balance()))
                .containsExactly(10L, 2L, 8L);
        assertThatThrownBy(() -> lot.bid("ada", 9)).hasMessage("the auction is closed");
    }

    @Test
    void anAuctionKeepsItsMoneyThroughEveryCrash() {
        int crashes = Simulation.crashAtEveryCommit(MethodsTest::startAuction, MINUTE.multipliedBy(10), sim -> {
            sim.advance(MINUTE.multipliedBy(10));
            var status = LotRef.of(sim.system(), "vase").status();
            long total = Stream.of("ada", "bob", "seller")
                    .mapToLong(each -> purse(sim, each).balance())
                    .sum();
            // The crash may precede either deposit, and the opening.
            assertThat(total + (status.isClosed() ? 0 : status.cents())).isIn(0L, 10L, 20L);
        });

        assertThat(crashes).isGreaterThan(5);
    }

    private static void startAuction(Simulation sim) {
        purse(sim, "ada").deposit(10);
        purse(sim, "bob").deposit(10);
        var lot = LotRef.of(sim.system(), "vase");
        lot.open(MINUTE);
        lot.send().bid("ada", 7);
        lot.send().bid("bob", 8);
        lot.send().bid("ada", 11);
    }
}
