package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.Mailbox;
import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.journal.Entry;
import dev.casty.testkit.Simulation;
import dev.casty.tests.durable.Account.Balance;
import dev.casty.tests.durable.Account.Decline;
import dev.casty.tests.durable.Account.Defer;
import dev.casty.tests.durable.Account.Deposit;
import dev.casty.tests.durable.Account.DepositAndAsk;
import dev.casty.tests.durable.Account.DepositAndTell;
import dev.casty.tests.durable.Account.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a durable actor's replies and messages are held back until its changes are durable. */
class OutputCommitTest extends DurableFixture {
    @Test
    void aReplyWaitsUntilTheChangeIsDurable() {
        account().ask(new Balance());
        journal.hold();

        var reply = account().askAsync(new Deposit(5));

        writeFor(reply);

        assertThat(reply.join()).isNull();
    }

    @Test
    void theActorKeepsProcessingButEvenReadsWaitForEarlierChanges() {
        account().ask(new Balance());
        journal.hold();
        var first = account().askAsync(new Deposit(5));
        var reader = account().askAsync(new Balance());
        var second = account().askAsync(new Deposit(7));
        awaitWaiting(2);

        assertThat(List.of(first, reader, second)).noneMatch(CompletableFuture::isDone);
        journal.write();
        assertThat(reader.join()).isEqualTo(5);
        assertThat(first).succeedsWithin(Duration.ofMinutes(1));
        assertThat(second).isNotDone();
        journal.write();
        assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aSnapshotThatIsDueReplacesItsChangeAndReleasesTheReply() {
        var kinds = new ArrayList<Entry.Kind>();
        var simulated = new SlowJournal().onWrite((key, entry) -> kinds.add(entry.kind()));
        Simulation.run(1, simulated, simulation -> {
            var account = simulation.system().actor("single", AccountRef.spec());
            account.ask(new Deposit(1));
            simulated.hold();
            for (int i = 1; i < 200; i++) {
                var reply = account.askAsync(new Deposit(1));
                simulation.advance(Duration.ofMillis(1));

                assertThat(simulated.waiting()).isEqualTo(1);
                assertThat(reply).isNotDone();
                simulated.write();
                assertThat(reply).isDone();
            }
            assertThat(kinds).hasSize(200).contains(Entry.Kind.SNAPSHOT);
            simulated.writeAll();
        });
        Simulation.run(2, simulated, simulation -> {
            var account = simulation.system().actor("single", AccountRef.spec());
            assertThat(account.ask(new Balance())).isEqualTo(200);
        });
    }

    @Test
    void pendingChangesAreCoalescedIntoOneEntry() {
        var simulated = new SlowJournal().hold().allowCoalescing();
        Simulation.run(1, simulated, simulation -> {
            var joint = simulation.system().actor("joint", AccountRef.spec());
            var replies = Stream.generate(() -> joint.askAsync(new Deposit(5)))
                    .limit(10)
                    .toList();
            simulation.advance(Duration.ofMillis(1));

            assertThat(simulated.waiting()).isEqualTo(1);
            assertThat(replies).noneMatch(CompletableFuture::isDone);
            simulated.write();
            assertThat(replies).allMatch(CompletableFuture::isDone);
            simulated.writeAll();
        });
        Simulation.run(2, simulated, simulation -> {
            var joint = simulation.system().actor("joint", AccountRef.spec());
            assertThat(joint.ask(new Balance())).isEqualTo(50);
        });
    }

    @Test
    void sentMessagesWaitUntilTheChangeIsDurable() {
        account().ask(new Balance());
        journal.hold();
        account().send(new DepositAndTell(5, ledger(), false));
        account().send(new DepositAndTell(6, ledger(), false));
        awaitWaiting(2);
        assertThat(ledger().ask(new Ledger.All())).isEmpty();

        journal.writeAll();

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(ledger().ask(new Ledger.All())).containsExactly("deposit 5", "deposit 6"));
    }

    @Test
    void aReceiptThatRacesWithTheEndOfTheHandlerIsNotMissed() throws InterruptedException {
        int deposits = Depth.scaled(20_000);
        account().ask(new Balance());
        journal.hold();
        var over = new AtomicBoolean();
        var writer = Thread.ofPlatform().start(() -> {
            while (!over.get()) {
                journal.write();
            }
        });
        try {
            for (int i = 0; i < deposits; i++) {
                // The reply is held behind the sent message, so it needs the actor to run again after the receipt.
                account().ask(new DepositAndTell(1, ledger(), false));
            }
        } finally {
            over.set(true);
            writer.join();
        }
        assertThat(account().ask(new Balance())).isEqualTo(deposits);
    }

    @Test
    void messagesOfAFailedHandlerAreNeverSent() {
        var letters = new CopyOnWriteArrayList<SystemEvent.DeadLetter>();
        system.events().subscribe(SystemEvent.DeadLetter.class, letters::add);

        assertThatThrownBy(() -> account().ask(new DepositAndTell(5, ledger(), true)))
                .isInstanceOf(ActorFailedException.class);

        await().atMost(Duration.ofMinutes(1)).until(() -> !letters.isEmpty());
        assertThat(letters.get(0).reason()).contains("the handler that sent it has failed");
        assertThat(ledger().ask(new Ledger.All())).isEmpty();
    }

    @Test
    void aBlockingAskFlushesEarlierSendsButWaitsForEarlierChanges() {
        account().ask(new Balance());
        journal.hold();
        account().send(new Deposit(1));
        var lines = account().askAsync(new DepositAndAsk(5, ledger()));
        awaitWaiting(1);
        assertThat(ledger().ask(new Ledger.All())).isEmpty();

        journal.write();
        awaitWaiting(1);

        // The ask doesn't wait for the handler's own change, but the reply and later sends do.
        assertThat(ledger().ask(new Ledger.All())).containsExactly("before");
        assertThat(lines).isNotDone();
        journal.write();
        assertThat(lines.join()).isEqualTo(1);
        assertThat(ledger().ask(new Ledger.All())).containsExactly("before", "after");
    }

    @Test
    void joiningTheFutureOfAnAskSendsTheAskFirst() {
        var switchboard = system.actor("switchboard", SwitchboardRef.spec());

        assertThat(switchboard.ask(new Switchboard.Join(ledger()))).isZero();
        assertThat(switchboard.ask(new Switchboard.JoinWhatFollows(ledger()))).isEqualTo(1);
    }

    @Test
    void waitingThroughAllOfReportsThatTheAskWasNeverSent() {
        try (var impatient = ActorSystem.builder()
                .journal(new SlowJournal())
                .askTimeout(Duration.ofMillis(100))
                .build()) {
            var others = impatient.actor("others", LedgerRef.spec());
            var switchboard = impatient.actor("switchboard", SwitchboardRef.spec());

            assertThatThrownBy(() -> switchboard.ask(new Switchboard.JoinAll(others), Duration.ofSeconds(20)))
                    .hasMessageContaining("/others was not sent Ledger.Count")
                    .hasMessageContaining("join the futures one by one");
        }
    }

    @Test
    void anActorThatOnlySendsIsThrottledWhenTooManyMessagesAreHeld() throws InterruptedException {
        var switchboard =
                system.actor("switchboard", SwitchboardRef.spec().mailbox(Mailbox.bounded(10, Mailbox.WhenFull.BLOCK)));
        switchboard.ask(new Switchboard.Count());
        journal.hold();
        switchboard.send(new Switchboard.Count());
        awaitWaiting(1);

        var sender = Thread.ofPlatform().start(() -> {
            for (int i = 0; i < 20_000; i++) {
                switchboard.send(new Switchboard.Forward(ledger(), "line"));
            }
        });
        assertThat(sender.join(Duration.ofMillis(500)))
                .as("20,000 messages are held in memory")
                .isFalse();

        journal.writeAll();
        assertThat(sender.join(Duration.ofSeconds(20))).isTrue();
        switchboard.ask(new Switchboard.Count());
        assertThat(ledger().ask(new Ledger.Count())).isEqualTo(20_000);
    }

    @Test
    void aCompletedStageWaitsForEarlierChanges() {
        account().ask(new Balance());
        journal.hold();
        var word = new CompletableFuture<String>();
        var reply = account().askAsync(new Promise(5, word));
        awaitWaiting(1);
        word.complete("kept");

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("kept");
    }

    @Test
    void aReplyThroughReplyToWaitsToo() {
        account().ask(new Balance());
        journal.hold();
        var reply = account().askAsync(new Defer(5));

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("deferred");
    }

    @Test
    void aFailureAsAReplyWaitsForEarlierChanges() {
        account().ask(new Balance());
        journal.hold();
        account().send(new Deposit(1));
        var declined = account().askAsync(new Decline(5));

        writeFor(declined);

        assertThatThrownBy(declined::join).hasMessageContaining("declined");
    }

    @Test
    void aFailedStageWaitsForEarlierChanges() {
        account().ask(new Balance());
        journal.hold();
        var word = new CompletableFuture<String>();
        var reply = account().askAsync(new Promise(5, word));
        awaitWaiting(1);
        word.completeExceptionally(new IllegalStateException("broken"));

        writeFor(reply);

        assertThatThrownBy(reply::join).hasMessageContaining("broken");
    }
}
