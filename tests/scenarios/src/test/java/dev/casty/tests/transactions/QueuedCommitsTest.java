package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.telemetry.Figure;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In a single process, a transaction with an id may follow another one whose commit is only queued. Account 1 begins with 100 cents, and 2 to 4 with 1. */
class QueuedCommitsTest {
    private final GatedJournal journal = new GatedJournal(new SharedMemoryJournal().open());
    private final ActorSystem system = PatientScheduler.startSystem(() -> journal);
    private final List<SystemEvent> events = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> hasAsked = new CompletableFuture<>();

    /** The balances that the attempts of a block have seen. */
    private final List<Long> replies = new CopyOnWriteArrayList<>();

    @BeforeEach
    void openAccounts() {
        system.events().subscribe(SystemEvent.class, events::add);
        IntStream.rangeClosed(1, 4).forEach(each -> account(each).ask(new Account.Credit(each == 1 ? 100 : 1)));
        journal.shut();
    }

    @AfterEach
    void close() {
        journal.letThrough();
        system.close();
        assertThat(events)
                .noneMatch(
                        each -> each instanceof SystemEvent.ActorFailed || each instanceof SystemEvent.ActorRestarted);
    }

    private AccountRef account(int number) {
        return AccountRef.of(system, number);
    }

    private List<Long> balances() {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(each -> account(each).ask(new Account.Balance()))
                .toList();
    }

    private <T> CompletableFuture<T> start(String id, int first, int second, Function<Transaction, T> block) {
        var builder = system.transaction(account(first), account(second));
        return CompletableFuture.supplyAsync(
                () -> (id.isEmpty() ? builder : builder.once(id)).call(block), Thread::startVirtualThread);
    }

    /** Returns the payee's new balance. */
    private CompletableFuture<Long> move(String id, int from, int to, long cents) {
        return start(id, from, to, tx -> {
            account(from).within(tx).ask(new Account.Debit(cents));
            return account(to).within(tx).ask(new Account.Credit(cents));
        });
    }

    private <T> CompletableFuture<T> queued(int position, CompletableFuture<T> transaction) {
        journal.awaitQueued(position);
        awaitHeld(0);
        return transaction;
    }

    private double held() {
        return figure("casty.transactions.held");
    }

    private double figure(String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }

    private void awaitHeld(int actors) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(30))
                .until(() -> held() == actors);
    }

    private static void assertAbortedPermanently(CompletableFuture<?> transaction) {
        assertThatThrownBy(transaction::join)
                .cause()
                .isInstanceOfSatisfying(
                        TransactionAbortedException.class,
                        e -> assertThat(e.isTemporary()).isFalse());
    }

    @Test
    void tenTransactionsOverTwoAccountsWaitTogetherWithTwoLookupsEachAndNoneUnderAHold() {
        journal.isAnyHeld = () -> held() > 0;
        var all = IntStream.rangeClosed(1, 10)
                .mapToObj(each -> queued(each, move("id" + each, 1, 2, 1)))
                .toList();
        assertThat(all).noneMatch(CompletableFuture::isDone);

        journal.letThrough();

        assertThat(all).map(CompletableFuture::join).isSorted().endsWith(11L);
        assertThat(journal.lookups).hasSize(20).containsOnly(false);
    }

    @Test
    void participantsThatAreNotInMemoryLookTheIdUpBeforeTheHoldsToo() {
        journal.isAnyHeld = () -> held() > 0;
        journal.letThrough();

        move("a", 5, 6, 0).join();

        assertThat(journal.lookups).containsExactly(false, false);
    }

    @Test
    void aRefusedCommitMakesItsDependentsRetryAndLosesNoPlainMessage() {
        var refused = queued(1, move("", 1, 2, 50));
        var dependent = queued(2, move("a", 2, 3, 1));
        var indirect = queued(3, move("b", 3, 4, 1));
        account(2).send(new Account.Credit(1_000));
        var read = account(1).askAsync(new Account.Balance());

        journal.refuseFirst();

        assertAbortedPermanently(refused);
        dependent.join();
        assertThat(indirect.join()).isEqualTo(2);
        assertThat(read.join()).isEqualTo(100);
        assertThat(balances()).containsExactly(100L, 1_000L, 1L, 2L);
    }

    @Actor
    @Durable
    @Keyed("tx_meter")
    @Prefix("Meter")
    static final class Meter {
        record Count() {}

        int total;
        transient int sinceStart;

        Meter(int number) {}

        @On
        int count(Count order) {
            total++;
            return ++sinceStart;
        }
    }

    @Test
    void aRefusedCommitDoesNotRestartAnActorWithDerivedFieldsInTheNextTransaction() {
        var meter = MeterRef.of(system, 1);
        var _ = queued(1, move("", 1, 2, 50));
        var next = CompletableFuture.supplyAsync(
                () -> system.transaction(account(2), meter).once("a").call(tx -> {
                    replies.add(account(2).within(tx).ask(new Account.Credit(1)));
                    hasAsked.complete(true);
                    return meter.within(tx).ask(new Meter.Count());
                }),
                Thread::startVirtualThread);
        Awaitility.await().until(() -> hasAsked.isDone() || figure("casty.transactions.waiting") == 1);

        journal.refuseFirst();

        assertThat(next.join()).isOne();
        assertThat(replies).containsExactly(2L);
        assertThat(meter.ask(new Meter.Count())).isEqualTo(2);
    }

    @Test
    void aRepetitionOfAQueuedTransactionGetsItsAnswers() {
        var first = queued(1, move("a", 1, 2, 50));
        var second = move("a", 1, 2, 50);
        awaitHeld(1);

        journal.letThrough();

        assertThat(List.of(first.join(), second.join())).containsOnly(51L);
        assertThat(balances()).containsExactly(50L, 51L, 1L, 1L);
    }

    @Test
    void aRefusalWaitsForTheStateThatItRestsOn() {
        var _ = queued(1, move("", 1, 2, 100));
        var next = move("a", 1, 3, 10);
        awaitHeld(1);

        journal.refuseFirst();

        assertThat(next.join()).isEqualTo(11);
    }

    @Test
    void anExceptionOfTheBlockWaitsForTheStateThatItRestsOn() {
        var _ = queued(1, move("", 1, 2, 50));
        var next = start("a", 2, 3, tx -> {
            long balance = account(2).within(tx).ask(new Account.Credit(1));
            hasAsked.complete(true);
            throw new IllegalStateException("the balance is " + balance);
        });
        hasAsked.join();

        journal.refuseFirst();

        assertThatThrownBy(next::join).cause().hasMessage("the balance is 2");
    }

    @Test
    void aFailedAskIsRetriedIfAnEarlierReplyRestsOnARefusedCommit() {
        var _ = queued(1, move("", 1, 2, 50));
        var next = start("a", 2, 3, tx -> {
            long balance = account(2).within(tx).ask(new Account.Credit(1));
            hasAsked.complete(true);
            return account(balance > 50 ? 4 : 3).within(tx).ask(new Account.Credit(1));
        });
        hasAsked.join();

        journal.refuseFirst();

        assertThat(next.join()).isEqualTo(2);
    }

    @Test
    void aQuerySeesTheQueuedCommitsOfItsParticipants() {
        var _ = queued(1, move("", 1, 2, 50));
        var next = start(
                "a",
                2,
                3,
                tx -> AccountRef.view(system).stream()
                        .map(each -> each.row().balance())
                        .toList());
        awaitHeld(2);

        journal.letThrough();

        assertThat(next.join()).containsExactlyInAnyOrder(50L, 51L, 1L, 1L);
    }

    @Test
    void aReadIsRepeatedIfItRestsOnARefusedCommit() {
        var _ = queued(1, move("", 1, 2, 50));
        var next = start("a", 2, 3, tx -> {
            replies.add(account(2).within(tx).ask(new Account.Balance()));
            return hasAsked.complete(true);
        });
        hasAsked.join();

        journal.refuseFirst();

        next.join();
        assertThat(replies).containsExactly(51L, 1L);
    }

    @Test
    void aParticipantThatWritesNothingOrDeletesItselfIsHeldUntilTheOutcome() {
        var refused = start("", 1, 2, tx -> {
            account(2).within(tx).ask(new Account.Close());
            return true;
        });
        journal.awaitQueued(1);
        assertThat(held()).isEqualTo(2);

        journal.refuseFirst();

        assertAbortedPermanently(refused);
        assertThat(balances()).containsExactly(100L, 1L, 1L, 1L);
    }
}
