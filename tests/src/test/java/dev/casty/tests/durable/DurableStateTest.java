package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.journal.JournalException;
import dev.casty.tests.durable.Account.Balance;
import dev.casty.tests.durable.Account.Deposit;
import dev.casty.tests.durable.Account.DepositAndFail;
import dev.casty.tests.durable.Account.Freeze;
import dev.casty.tests.durable.Account.Halt;
import dev.casty.tests.durable.Account.Thaw;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests which parts of an actor are persisted, and when they are recovered. */
class DurableStateTest extends DurableFixture {
    @Test
    void acknowledgedChangesAreRecoveredInTheNextSystem() {
        account().ask(new Deposit(5));
        account().ask(new Deposit(7));

        reopen();

        assertThat(account().ask(new Balance())).isEqualTo(12);
    }

    @Test
    void initialFieldValuesAreStoredWithTheFirstChange() {
        var number = system.actor("ticket", TicketRef.spec()).ask(new Ticket.Use());

        reopen();

        assertThat(system.actor("ticket", TicketRef.spec()).ask(new Ticket.Use()))
                .isEqualTo(number);
    }

    @Test
    void theStartHookSeesTheRecoveredStateAndItsChangesArePersisted() {
        for (int opening = 1; opening <= 3; opening++) {
            assertThat(system.actor("kiosk", KioskRef.spec()).ask(new Kiosk.CountOpenings()))
                    .isEqualTo(opening);
            reopen();
        }
    }

    @Test
    void changesOfAFailedHandlerAreRolledBack() {
        account().ask(new Deposit(5));

        assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);

        assertThat(account().ask(new Balance())).isEqualTo(5);
        reopen();
        assertThat(account().ask(new Balance())).isEqualTo(5);
    }

    @Test
    void aHandlerThatChangesNothingWritesNothing() {
        account().ask(new Deposit(5));
        int before = journal.appends();

        account().ask(new Balance());
        account().ask(new Thaw());

        assertThat(journal.appends()).isEqualTo(before);
    }

    @Test
    void theBehaviorIsRecoveredWithItsFields() {
        account().ask(new Freeze(3));

        reopen();

        assertThat(account().ask(new Balance())).isEqualTo(-3);
        account().ask(new Thaw());
        reopen();
        assertThat(account().ask(new Balance())).isZero();
    }

    @Test
    void aFinalCollectionKeepsItsComparator() {
        system.actor("other", OtherRef.spec()).ask(new Other.Put("a"));
        system.actor("other", OtherRef.spec()).ask(new Other.Put("b"));

        reopen();

        system.actor("other", OtherRef.spec()).ask(new Other.Put("c"));
        assertThat(system.actor("other", OtherRef.spec()).ask(new Other.Keys())).containsExactly("c", "b", "a");
    }

    @Test
    void theSuccessorOfAStoppedActorRecoversItsLastState() {
        account().ask(new Deposit(1));
        journal.hold();
        account().send(new Halt());
        awaitWaiting(2);

        var successor = account().askAsync(new Balance());
        assertThat(successor).isNotDone();
        journal.writeAll();

        assertThat(successor.join()).isEqualTo(-1);
    }

    @Test
    void messagesWaitUntilTheStateIsRecovered() {
        account().ask(new Deposit(5));
        reopen();
        journal.holdReads();
        var balance = account().askAsync(new Balance());
        assertThat(journal.waitingReads()).isOne();
        assertThat(ledger().ask(new Ledger.Count())).isZero();
        assertThat(balance).isNotDone();

        journal.answerReads();

        assertThat(balance.join()).isEqualTo(5);
    }

    @Test
    void aFailedReadIsRetriedAfterARestart() {
        account().ask(new Deposit(5));
        reopen();
        var failures = new CopyOnWriteArrayList<Throwable>();
        system.events().subscribe(SystemEvent.ActorRestarted.class, each -> failures.add(each.cause()));
        journal.holdReads();
        var account = account();

        journal.failReads("the disk is away");

        assertThat(account.ask(new Balance())).isEqualTo(5);
        await().atMost(Duration.ofMinutes(1)).until(() -> !failures.isEmpty());
        assertThat(failures.getFirst())
                .isInstanceOf(JournalException.class)
                .hasMessage("the state of /account can't be read: the disk is away");
    }

    @Test
    void anActorThatTheJournalHasStoppedReportsTheJournalsReason() {
        journal.holdReads();
        var account = system.actor("account", AccountRef.spec().supervision(Supervision.stop()));

        journal.failReads("the name contains U+0000");

        assertThatThrownBy(() -> account.ask(new Balance()))
                .isInstanceOf(ActorStoppedException.class)
                .hasMessageContaining("the name contains U+0000");
    }

    @Test
    void noHookSeesAnInstanceWithoutItsState() {
        journal.holdReads();
        var desk = system.actor("desk", DeskRef.spec(ledger()));

        journal.failReads("the disk is away");

        assertThat(desk.ask(new Desk.Value())).isZero();
        assertThat(ledger().ask(new Ledger.All())).isEmpty();
    }

    @Test
    void theRefOfAStoppedActorDoesNotRetainItsState() {
        var desk = system.actor("desk", DeskRef.spec(null));
        var padding = new WeakReference<>(pad(desk));

        system.stop(desk);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return padding.refersTo(null);
        });
        assertThatThrownBy(() -> desk.ask(new Desk.Value())).isInstanceOf(ActorStoppedException.class);
    }

    private static String pad(DeskRef desk) {
        var text = "x".repeat(100);
        desk.ask(new Desk.Pad(text));
        return text;
    }

    @Test
    void anActorCanBeStoppedBeforeItsStateIsRead() {
        account().ask(new Deposit(5));
        reopen();
        journal.holdReads();
        var asked = account().askAsync(new Deposit(1));
        system.stop(account());
        var next = account().askAsync(new Balance());

        journal.answerReads();

        assertThatThrownBy(asked::join).hasRootCauseInstanceOf(ActorStoppedException.class);
        assertThat(next.join()).isEqualTo(5);
    }

    @Test
    void snapshotsReplaceChanges() {
        for (int i = 0; i < 2_000; i++) {
            account().send(new Deposit(1));
        }
        assertThat(account().ask(new Balance())).isEqualTo(2_000);

        reopen();

        assertThat(account().ask(new Balance())).isEqualTo(2_000);
    }

    @Test
    void recoveryCostDoesNotGrowWithTheNumberOfChanges() {
        for (int i = 0; i < 1_000; i++) {
            system.actor("ticket", TicketRef.spec()).ask(new Ticket.Use());
        }
        system.close();

        try (var open = journal.open()) {
            var stored = open.read("/ticket");
            assertThat(stored.sequence()).isEqualTo(1_000);
            assertThat(stored.entries()).hasSizeLessThan(100);
        }
    }
}
