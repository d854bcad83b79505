package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.Mailbox;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.journal.JournalException;
import dev.casty.testkit.Simulation;
import dev.casty.tests.durable.Account.Balance;
import dev.casty.tests.durable.Account.Deposit;
import dev.casty.tests.durable.Account.DepositAndAsk;
import dev.casty.tests.durable.Account.DepositAndFail;
import dev.casty.tests.durable.Account.DepositAndTell;
import dev.casty.tests.durable.Account.Halt;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests what happens when the journal rejects an actor's change. */
class RejectedChangeTest extends DurableFixture {
    @Test
    void aRejectedChangeFailsTheAskAndTheActorResumesFromItsDurableState() {
        account().ask(new Deposit(5));
        journal.hold();
        var refused = account().askAsync(new Deposit(100));
        awaitWaiting(1);
        journal.refuse("no space left");
        journal.writeAll();

        assertThatThrownBy(refused::join)
                .hasCauseInstanceOf(ActorFailedException.class)
                .hasMessageContaining("an earlier state change could not be written")
                .hasMessageContaining("no space left")
                .hasRootCauseInstanceOf(JournalException.class);
        assertThat(account().ask(new Balance())).isEqualTo(5);
    }

    @Test
    void aRejectedChangeCountsAsOneFailureEvenIfAHandlerIsWaitingForIt() {
        var refusing = new SlowJournal();
        Simulation.run(1, refusing, simulation -> {
            var once = AccountRef.spec().supervision(Supervision.restart().maxRestarts(1));
            var account = simulation.system().actor("account", once);
            account.ask(new Balance());
            refusing.hold();
            account.send(new Deposit(5));
            var waiting =
                    account.askAsync(new DepositAndAsk(1, simulation.system().actor("ledger", LedgerRef.spec())));
            simulation.advance(Duration.ofMillis(1));
            refusing.refuse("no space left");
            refusing.writeAll();
            simulation.advance(Duration.ofMillis(1));

            assertThat(waiting).isCompletedExceptionally();
            assertThat(account.ask(new Balance())).isZero();
        });
    }

    @Test
    void theRejectedLastChangeOfAStoppedActorIsReported() {
        account().ask(new Deposit(5));
        var failures = failures();
        journal.hold();
        account().send(new Halt());
        awaitWaiting(2);

        journal.refuse("no space left");
        journal.writeAll();

        assertThat(account().ask(new Balance())).isEqualTo(5);
        await().atMost(Duration.ofMinutes(1)).until(() -> !failures.isEmpty());
        assertThat(failures).singleElement().isInstanceOf(JournalException.class);
    }

    @Test
    void aChangeRejectedDuringARestartIsReported() {
        var shelf = system.actor("shelf", ShelfRef.spec());
        shelf.ask(new Shelf.Fill(1));
        var failures = failures();
        journal.hold();
        shelf.send(new Shelf.Put("lost", 1));
        var failed = shelf.askAsync(new Shelf.Shuffle(1, 1, true));
        awaitWaiting(1);
        await().atMost(Duration.ofMinutes(1)).until(() -> !failures.isEmpty());

        journal.refuse("no space left");
        journal.writeAll();

        assertThat(shelf.ask(new Shelf.Look()).books()).hasSize(1);
        assertThat(failed).isCompletedExceptionally();
        await().atMost(Duration.ofMinutes(1)).until(() -> failures.size() > 1);
        assertThat(failures).hasSize(2).last().isInstanceOf(JournalException.class);
    }

    @Test
    void changesWrittenBeforeARejectedOneAreStillAcknowledged() throws InterruptedException {
        account().ask(new Balance());
        journal.hold();
        var written = account().askAsync(new Deposit(5));
        var refused = account().askAsync(new Deposit(100));
        awaitWaiting(2);
        // Deliver both receipts before the actor can process either.
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        account().send(new Account.Wait(begun, until));
        begun.await();
        journal.write();
        journal.refuse("no space left");
        journal.writeAll();
        until.countDown();

        assertThat(written.join()).isNull();
        assertThatThrownBy(refused::join).hasMessageContaining("no space left");
        assertThat(account().ask(new Balance())).isEqualTo(5);
    }

    @Test
    void anActorSurvivesAFullDisk() {
        var full = new SlowJournal().hold();
        Simulation.run(1, full, simulation -> {
            var account = simulation.system().actor("account", AccountRef.spec());
            for (int i = 0; i < 10; i++) {
                var refused = account.askAsync(new Deposit(100));
                simulation.advance(Duration.ofSeconds(1));
                full.refuseForSpace();
                assertThat(refused).isCompletedExceptionally();
            }

            full.writeAll();
            account.ask(new Deposit(5));

            assertThat(account.ask(new Balance())).isEqualTo(5);
        });
    }

    @Test
    void anActorWithNoRestartsLeftSurvivesAFullDisk() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> account().ask(new DepositAndFail(100))).isInstanceOf(ActorFailedException.class);
        }
        var account = account();
        journal.hold();
        var refused = account.askAsync(new Deposit(100));
        awaitWaiting(1);
        journal.refuseForSpace();
        journal.writeAll();

        assertThatThrownBy(refused::join).hasMessageContaining("no space left");
        assertThat(account.ask(new Balance())).isZero();
    }

    @Test
    void changesAfterARejectedOneReportTheOriginalCause() {
        account().ask(new Balance());
        journal.hold();
        var refused = account().askAsync(new Deposit(5));
        var next = account().askAsync(new Deposit(100));
        awaitWaiting(2);
        journal.refuseNext("no space left");
        journal.writeAll();

        assertThatThrownBy(refused::join).hasMessageContaining("no space left");
        assertThatThrownBy(next::join).hasMessageContaining("no space left");
    }

    @Test
    void aFullMailboxDoesNotFailTheDurableSender() throws InterruptedException {
        var full = system.actor("full", LedgerRef.spec().mailbox(Mailbox.bounded(1, Mailbox.WhenFull.FAIL)));
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        full.send(new Ledger.Wait(begun, until));
        begun.await();
        var letters = new CopyOnWriteArrayList<SystemEvent.DeadLetter>();
        system.events().subscribe(SystemEvent.DeadLetter.class, letters::add);

        for (int i = 0; i < 3; i++) {
            account().ask(new DepositAndTell(1, full, false));
        }

        assertThat(account().ask(new Balance())).isEqualTo(3);
        await().atMost(Duration.ofMinutes(1)).until(() -> !letters.isEmpty());
        assertThat(letters.get(0).reason()).contains("mailbox was full");
        until.countDown();
    }
}
