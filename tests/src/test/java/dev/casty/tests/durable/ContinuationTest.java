package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent;
import dev.casty.tests.durable.Account.Balance;
import dev.casty.tests.durable.Account.BalanceThen;
import dev.casty.tests.durable.Account.Deposit;
import dev.casty.tests.durable.Account.DepositAndFail;
import dev.casty.tests.durable.Account.DepositLater;
import dev.casty.tests.durable.Account.DepositWhenPaid;
import dev.casty.tests.durable.Account.Freeze;
import dev.casty.tests.durable.Account.Promote;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests continuations of a durable actor, including those that outlive their instance in a restart. */
class ContinuationTest extends DurableFixture {
    @Test
    void aContinuationsChangesArePersisted() {
        var amount = new CompletableFuture<Integer>();
        account().ask(new DepositLater(amount));
        amount.complete(9);
        await().atMost(Duration.ofMinutes(1)).until(() -> account().ask(new Balance()) == 9);

        reopen();

        assertThat(account().ask(new Balance())).isEqualTo(9);
    }

    @Test
    void changesToAnInstanceFromBeforeARestartAreNeverAcknowledged() {
        var paid = new CompletableFuture<Integer>();
        var booked = new CompletableFuture<Void>();
        var balance = account().askAsync(new DepositWhenPaid(paid, booked));
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);

        paid.complete(9);
        booked.complete(null);

        assertThatThrownBy(balance::join).hasMessageContaining("the instance from before a restart");
        assertThat(account().ask(new Balance())).isZero();
    }

    @Test
    void aStaleContinuationDoesNotFailTheNewInstance() {
        var amount = new CompletableFuture<Integer>();
        for (int i = 0; i < 10; i++) {
            account().ask(new DepositLater(amount));
        }
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);
        var told = new CopyOnWriteArrayList<SystemEvent.HookFailed>();
        system.events().subscribe(SystemEvent.HookFailed.class, told::add);

        amount.complete(9);
        account().ask(new Deposit(5));

        assertThat(account().ask(new Balance())).isEqualTo(5);
        await().atMost(Duration.ofMinutes(1)).until(() -> told.size() == 10);
        assertThat(told.getFirst().cause()).hasMessageContaining("the instance from before a restart");
    }

    @Test
    void aContinuationNeverExposesRolledBackState() {
        account().ask(new Deposit(1));
        var when = new CompletableFuture<Void>();
        var balance = account().askAsync(new BalanceThen(when));
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);
        account().ask(new Deposit(5));

        when.complete(null);

        assertThat(balance.join()).isEqualTo(6);
    }

    @Test
    void aBehaviorSetByAContinuationAfterARestartUsesTheNewInstance() {
        var agreed = new CompletableFuture<Void>();
        account().ask(new Promote(agreed));
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);
        account().ask(new Deposit(1));

        agreed.complete(null);
        account().ask(new Deposit(5));

        assertThat(account().ask(new Balance())).isEqualTo(11);
        reopen();
        assertThat(account().ask(new Balance())).isEqualTo(11);
    }

    @Test
    void aContinuationThatOnlyRepliesStillWorksAfterARestart() {
        var paid = new CompletableFuture<Integer>();
        var balance = account().askAsync(new DepositWhenPaid(paid, new CompletableFuture<>()));
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);

        paid.completeExceptionally(new IllegalStateException("not paid"));

        assertThatThrownBy(balance::join).hasMessageContaining("not paid");
    }

    @Test
    void aContinuationRepliesEvenIfTheOldInstanceCannotSaveItsState() {
        var scale = system.actor("scale", ScaleRef.spec());
        var word = new CompletableFuture<String>();
        var told = scale.askAsync(new Scale.TellWhenDone(word));
        assertThatThrownBy(() -> scale.ask(new Scale.PutOnOneSide(1))).hasMessageContaining("1 is not 0");

        word.complete("done");

        assertThat(told.join()).isEqualTo("done");
    }

    @Test
    void changesToABehaviorFromBeforeARestartAreNeverAcknowledged() {
        account().ask(new Freeze(3));
        var longer = new CompletableFuture<Integer>();
        var until = account().askAsync(new DepositWhenPaid(longer, new CompletableFuture<>()));
        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);

        longer.complete(9);

        assertThatThrownBy(until::join).hasMessageContaining("the instance from before a restart");
        assertThat(account().ask(new Balance())).isEqualTo(-3);
    }
}
