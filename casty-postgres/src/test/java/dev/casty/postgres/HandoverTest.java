package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two instances of an application take turns at the journal while a deployment overlaps them. */
@Slow
class HandoverTest {
    private static final int PURSES = 8;

    private final Sql sql = new Sql();

    private ActorSystem start(PostgresJournal journal) {
        return ActorSystem.builder()
                .journal(journal.lease(Duration.ofSeconds(5)))
                .askTimeout(Eventually.LIMIT)
                .build();
    }

    private ActorSystem start() {
        return start(sql.journal().handover(true));
    }

    private static long balance(ActorSystem system, int number) {
        return PurseRef.of(system, number).ask(new Purse.Balance());
    }

    private static void credit(ActorSystem system, int number, long cents) {
        PurseRef.of(system, number).ask(new Purse.Credit(cents));
    }

    @Test
    void eachInstanceSeesWhatTheOtherHasAcknowledged() {
        try (var old = start()) {
            credit(old, 1, 5);
            assertThat(balance(old, 2)).isZero();
            try (var next = start()) {
                assertThat(next.health().ready()).isTrue();
                PurseRef.of(next, 1).once("a").ask(new Purse.Credit(10));

                assertThat(balance(old, 1)).isEqualTo(15);
                PurseRef.of(old, 1).once("a").ask(new Purse.Credit(10));
                credit(old, 1, 1);

                assertThat(balance(next, 1)).isEqualTo(16);
                assertThat(PurseRef.of(old, 2).ask(new Purse.Reads()))
                        .as("an actor that the other instance has not changed keeps its instance")
                        .isOne();
            }
        }
    }

    @Test
    void theSuccessorRunsTheRemindersOfItsPredecessorWithoutAnyRequest() {
        var old = start();
        try (var next = start()) {
            PurseRef.of(old, 1).ask(new Purse.CreditLater(7));
            old.close();

            Eventually.holds(() -> assertThat(sql.value("SELECT count(wake_at) FROM $.casty_actor"))
                    .isEqualTo("0"));
            assertThat(balance(next, 1)).isEqualTo(7);
        }
    }

    @Test
    void callersAndReadersThatWaitInOneInstanceSeeWhatTheOtherDoes() throws InterruptedException {
        try (var old = start();
                var next = start()) {
            ApprovalRef.of(next, 1).ask(new Approval.Request());
            var result = ApprovalRef.of(next, 1).askAsync(new GetResult());
            ApprovalRef.of(next, 1).ask(new GetStatus());
            var funds = PurseRef.of(next, 1).askAsync(new Purse.AwaitFunds());
            balance(next, 1);
            var events = new LinkedBlockingQueue<Purse.Credit>();

            PurseRef.of(next, 2).events(EventPosition.START).subscribe(collectingInto(events));
            credit(next, 2, 1);
            assertThat(events.poll(1, TimeUnit.MINUTES)).isEqualTo(new Purse.Credit(1));

            ApprovalRef.of(old, 1).ask(new Approval.Approve());
            credit(old, 1, 5);
            credit(old, 2, 7);

            assertThat(result.join()).isEqualTo("approved");
            assertThat(funds.join()).isEqualTo(5);
            assertThat(events.poll(1, TimeUnit.MINUTES)).isEqualTo(new Purse.Credit(7));
        }
    }

    @Test
    void aClosingInstanceHandlesTheStashThatTheOtherHasReleased() {
        var old = start();
        try (var next = start()) {
            var funds = PurseRef.of(old, 1).askAsync(new Purse.AwaitFunds());
            balance(old, 1);

            credit(next, 1, 5);
            old.close();

            assertThat(funds.join()).isEqualTo(5);
        }
    }

    private static <T> Flow.Subscriber<Emitted<T>> collectingInto(Collection<T> events) {
        return new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Emitted<T> item) {
                events.add(item.event());
            }

            @Override
            public void onError(Throwable cause) {}

            @Override
            public void onComplete() {}
        };
    }

    @Test
    void aSlowHandlerKeepsOnlyItsOwnActorFromTheOtherInstance() {
        try (var old = start();
                var next = start()) {
            var hasBegun = new CompletableFuture<Boolean>();
            var mayEnd = new CompletableFuture<Boolean>();
            var slow = PurseRef.of(old, 1).askAsync(new Purse.Run(() -> {
                hasBegun.complete(true);
                mayEnd.join();
            }));
            hasBegun.join();

            var same = PurseRef.of(next, 1).askAsync(new Purse.Run(() -> {}));
            credit(next, 2, 1);
            credit(next, 2, 1);
            mayEnd.complete(true);

            assertThat(slow.join()).isOne();
            assertThat(same.join()).isEqualTo(2);
        }
    }

    /** Waiting for all turns before a switch would deadlock here, because the asked actor is kept out meanwhile. */
    @Test
    void aHandlerCanAskAnotherActorAfterTheLeaseHasMoved() {
        try (var old = start();
                var next = start()) {
            var hasBegun = new CompletableFuture<Boolean>();
            var mayAsk = new CompletableFuture<Boolean>();
            var seen = new CompletableFuture<Long>();
            credit(old, 2, 1);
            var asking = PurseRef.of(old, 1).askAsync(new Purse.Run(() -> {
                hasBegun.complete(true);
                mayAsk.join();
                seen.complete(balance(old, 2));
            }));
            hasBegun.join();

            credit(next, 2, 10);
            var same = PurseRef.of(next, 1).askAsync(new Purse.Run(() -> {}));
            mayAsk.complete(true);

            assertThat(List.of(asking.join(), seen.join(), same.join())).containsExactly(1L, 11L, 2L);
        }
    }

    @Test
    void aTransactionHoldsNoActorWhileAnotherParticipantIsBusyInTheOtherInstance() {
        try (var old = start();
                var next = start();
                var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            var hasBegun = new CompletableFuture<Boolean>();
            var mayEnd = new CompletableFuture<Boolean>();
            PurseRef.of(old, 2).send(new Purse.Run(() -> {
                hasBegun.complete(true);
                mayEnd.join();
            }));
            hasBegun.join();
            var purses = List.of(PurseRef.of(next, 1), PurseRef.of(next, 2));
            var transaction = callers.submit(() -> next.transaction(purses)
                    .run(tx -> purses.forEach(each -> each.within(tx).ask(new Purse.Credit(10)))));

            List.of(next, old, next, old).forEach(each -> credit(each, 1, 1));
            mayEnd.complete(true);

            assertThat(transaction).succeedsWithin(Eventually.LIMIT);
            assertThat(List.of(balance(old, 1), balance(old, 2))).containsExactly(14L, 11L);
        }
    }

    @Test
    void aChildHandlesItsMessagesBeforeItsOutdatedParentRestarts() {
        try (var old = start();
                var next = start()) {
            var mayEnd = new CompletableFuture<Boolean>();
            var handled = new AtomicInteger();
            PurseRef.of(next, 1).ask(new Purse.PassOn(mayEnd::join));
            PurseRef.of(next, 1).ask(new Purse.PassOn(handled::incrementAndGet));
            credit(old, 1, 5);

            var balance = PurseRef.of(next, 1).askAsync(new Purse.Balance());
            credit(next, 2, 1);
            mayEnd.complete(true);

            assertThat(balance.join()).isEqualTo(5);
            assertThat(handled).hasValue(1);
        }
    }

    @Test
    void anInstanceThatWasEvictedDuringAnOutageRejoins() {
        sql.run("CREATE ROLE $ SUPERUSER LOGIN PASSWORD 'x'");
        var url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";
        try (var old = start();
                var next = start(PostgresJournal.at(url).schema(sql.schema()).handover(true))) {
            credit(next, 1, 1);
            sql.run("ALTER ROLE $ NOLOGIN");
            sql.run("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '$'");
            credit(old, 1, 10);

            sql.run("ALTER ROLE $ LOGIN");

            Eventually.holds(() -> assertThat(next.health().ready()).isTrue());
            credit(next, 1, 100);
            assertThat(balance(old, 1)).isEqualTo(111);
        }
    }

    @Test
    void aStopHookNeverGetsOutdatedFields() {
        var exported = new CopyOnWriteArrayList<Long>();
        var old = start();
        try (var next = start()) {
            for (int i = 1; i <= 3; i++) {
                credit(old, i, i);
                PurseRef.of(old, i).ask(new Purse.ObserveStop(exported::add));
            }
            credit(next, 1, 10);
            credit(next, 2, 10);

            assertThat(balance(old, 1)).isEqualTo(11);
            old.close();

            assertThat(exported).as("-1 stands for @PreRestart").containsExactlyInAnyOrder(-1L, -1L, 3L);
        }
    }

    @Test
    void anActorWhoseReplyIsInProgressIsLeftAloneByTheOtherInstance() {
        try (var old = start();
                var next = start()) {
            var quote = PurseRef.of(old, 1).once("a").askAsync(new Purse.Quote(sql.schema()));
            Eventually.holds(() -> assertThat(Purse.QUOTES).containsKey(sql.schema()));
            var change = PurseRef.of(next, 1).askAsync(new Purse.Run(() -> {}));
            credit(next, 2, 1);
            Purse.QUOTES.remove(sql.schema()).complete(42L);

            assertThat(quote.join()).isEqualTo(42);
            assertThat(change.join()).isOne();
        }
    }

    @Test
    void theOtherInstanceWaitsUntilWhatACallbackHasSentToItsActorIsHandled() {
        try (var old = start();
                var next = start()) {
            var hasBegun = new CompletableFuture<Boolean>();
            var mayEnd = new CompletableFuture<Boolean>();
            var cents = new CompletableFuture<Long>();
            PurseRef.of(old, 1).ask(new Purse.TopUp(cents, () -> {
                hasBegun.complete(true);
                mayEnd.join();
            }));
            cents.complete(5L);
            hasBegun.join();

            var balance = PurseRef.of(next, 1).askAsync(new Purse.Balance());
            credit(next, 2, 1);
            mayEnd.complete(true);

            assertThat(balance.join()).isEqualTo(5);
        }
    }

    @Test
    void aCallbackThatTakesTooLongIsAbandonedToTheOtherInstance() {
        try (var old = start();
                var next = start()) {
            var cents = new CompletableFuture<Long>();
            PurseRef.of(old, 1).ask(new Purse.TopUp(cents, () -> {}));

            credit(next, 1, 1);
            cents.complete(5L);

            balance(old, 1);
            credit(old, 1, 1);
            assertThat(balance(old, 1)).isEqualTo(2);
        }
    }

    @Test
    void eachOfThreeInstancesGetsItsTurn() {
        try (var first = start();
                var second = start();
                var third = start();
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var unserved = new AtomicInteger(3);
            var work = Stream.of(first, second, third)
                    .map(each -> CompletableFuture.runAsync(
                                    () -> {
                                        for (int i = 0; unserved.get() > 0; i++) {
                                            credit(each, 1, 1);
                                            if (i == 200) {
                                                unserved.decrementAndGet();
                                            }
                                        }
                                    },
                                    clients)
                            .whenComplete((_, failure) -> unserved.set(0)))
                    .toList();

            assertThat(work).allSatisfy(each -> assertThat(each).succeedsWithin(Eventually.LIMIT.multipliedBy(2)));
        }
    }

    @Test
    void bothInstancesNeedTheSetting() {
        try (var old = start(sql.journal())) {
            assertThatThrownBy(this::start).isInstanceOf(JournalException.class).hasMessageContaining("handover");
            credit(old, 1, 1);
        }
        try (var old = start()) {
            assertThatThrownBy(() -> start(sql.journal())).hasMessageContaining("casty.postgres.handover");
            assertThatThrownBy(() -> sql.journal().openShared()).hasMessageContaining("is open already");
            credit(old, 1, 1);
        }
        try (var plain = start(sql.journal())) {
            assertThat(balance(plain, 1)).isEqualTo(2);
        }
    }

    @Test
    void anotherApplicationIsRefusedByName() {
        try (var old = start()) {
            sql.run("UPDATE $.casty_writer SET name = 'shop.Ticket' WHERE id BETWEEN -2147483647 AND -1073741824");

            assertThatThrownBy(this::start).hasMessageContainingAll("another application", "shop.Ticket");
            assertThatThrownBy(() -> sql.journal().openShared()).hasMessageContaining("another application");
            credit(old, 1, 1);
        }
    }

    @Test
    @SuppressWarnings("try") // closing the proxy is the fault
    void thePredecessorContinuesIfTheSuccessorDiesWithTheLease() throws IOException {
        try (var old = start();
                var proxy = new FaultyProxy(sql.url())) {
            credit(old, 1, 1);
            var next = start(PostgresJournal.at(proxy.url())
                    .schema(sql.schema())
                    .timeout(Duration.ofSeconds(2))
                    .handover(true));
            credit(next, 1, 10);

            proxy.close();

            credit(old, 1, 100);
            assertThat(balance(old, 1)).isEqualTo(111);
            next.close();
        }
    }

    @Test
    @SuppressWarnings("try") // closing the proxy is the fault
    void theOnlyInstanceStopsAnsweringDuringAnOutageButRunsItsStopHooks() throws IOException {
        var exported = new CompletableFuture<Long>();
        try (var proxy = new FaultyProxy(sql.url());
                var system = ActorSystem.builder()
                        .journal(PostgresJournal.at(proxy.url())
                                .schema(sql.schema())
                                .timeout(Duration.ofSeconds(2))
                                .handover(true))
                        .shutdownTimeout(Duration.ofSeconds(5))
                        .build()) {
            credit(system, 1, 5);
            credit(system, 2, 5);
            PurseRef.of(system, 1).ask(new Purse.ObserveStop(exported::complete));

            proxy.close();

            Eventually.holds(() -> assertThatThrownBy(
                            () -> PurseRef.of(system, 2).ask(new Purse.Balance(), Duration.ofMillis(500)))
                    .isInstanceOf(AskTimeoutException.class));
        }
        assertThat(exported).isCompletedWithValue(5L);
    }

    /** The second entry has the right number by chance, but would overwrite the other instance's change. */
    @Test
    void anEntryIsRefusedIfAnotherInstanceHasWrittenInPlaceOfItsPredecessor() throws SQLException {
        try (var system = start()) {
            var purse = PurseRef.of(system, 1);
            credit(system, 1, 1);
            long stored = Long.parseLong(sql.value("SELECT sequence FROM $.casty_actor"));

            CompletableFuture<Long> first;
            CompletableFuture<Long> second;
            try (var otherInstance = sql.hold("UPDATE $.casty_actor SET sequence = sequence + 1")) {
                first = purse.askAsync(new Purse.Run(() -> {}));
                Eventually.holds(() -> assertThat(sql.run("SELECT pid FROM pg_locks"
                                + " WHERE locktype = 'tuple' AND relation = '$.casty_actor'::regclass"))
                        .isNotEmpty());
                second = purse.askAsync(new Purse.Run(() -> {}));
                var isAppended = new CompletableFuture<Boolean>();
                purse.send(new Purse.Run(() -> isAppended.complete(true)));
                isAppended.join();
                otherInstance.commit();
            }

            assertThat(first).failsWithin(Eventually.LIMIT);
            assertThat(second).failsWithin(Eventually.LIMIT);
            assertThat(sql.value("SELECT sequence FROM $.casty_actor")).isEqualTo(String.valueOf(stored + 1));
        }
    }

    /** The entry would take the number that the other instance's running handler is about to write. */
    @Test
    void aConfirmationIsNotWrittenWhileItsActorIsBusyInAnotherInstance() {
        try (var system = start()) {
            var mayReceive = new CompletableFuture<Boolean>();
            PurseRef.of(system, 2).send(new Purse.Run(mayReceive::join));
            PurseRef.of(system, 1).ask(new Purse.Pay(2, 5));
            var sequence = "SELECT sequence FROM $.casty_actor WHERE key = '/purse-1'";
            var before = sql.value(sequence);

            sql.run("INSERT INTO $.casty_writer (id, holder, name, seen_at) VALUES (1 << 30, gen_random_uuid(),"
                    + " E'other\\n"
                    + "/purse-1".hashCode() + "', now() + interval '1 hour')");
            awaitHeartbeats(3);
            mayReceive.complete(true);

            awaitHeartbeats(40); // longer than a quiet actor keeps its bookkeeping
            assertThat(sql.value(sequence)).isEqualTo(before);
            sql.run("DELETE FROM $.casty_writer WHERE id = 1 << 30");
            assertThat(List.of(balance(system, 1), balance(system, 2))).containsExactly(-5L, 6L);
        }
    }

    /** The holder of the lease reads the rows of the other instances after each heartbeat. */
    private void awaitHeartbeats(int count) {
        var heartbeats = "SELECT batch FROM $.casty_writer WHERE id > 1 << 30";
        long before = Long.parseLong(sql.value(heartbeats));
        Eventually.holds(
                () -> assertThat(Long.parseLong(sql.value(heartbeats))).isGreaterThanOrEqualTo(before + count));
    }

    @Test
    void everyPaymentTakesEffectOnceWhileBothInstancesAreBusy() {
        Seeds.once(seed -> {
            var expected = new AtomicLongArray(2 * PURSES);
            var old = start();
            try (var next = start();
                    var clients = Executors.newVirtualThreadPerTaskExecutor()) {
                var work = IntStream.range(0, 8)
                        .<Callable<Boolean>>mapToObj(client -> () -> pay(List.of(old, next), client, seed, expected))
                        .toList();
                for (var each : clients.invokeAll(work)) {
                    each.get();
                }
                old.close();

                Eventually.holds(() -> assertThat(sql.value(
                                "SELECT count(wake_at) FROM $.casty_actor WHERE wake_at < now() + interval '1 minute'"))
                        .isEqualTo("0"));
                for (int i = 0; i < expected.length(); i++) {
                    assertThat(balance(next, i)).as("purse %s", i).isEqualTo(expected.get(i));
                }
            }
        });
    }

    /** Sends each request to a random instance, and repeats some on the other. Only the first purses ask others. */
    private static boolean pay(List<ActorSystem> instances, int client, long seed, AtomicLongArray expected) {
        var random = new SplittableRandom(seed * 100 + client);
        for (int i = 0; i < Depth.of(30, 60, 2_000); i++) {
            int from = random.nextInt(PURSES);
            int to = PURSES + random.nextInt(PURSES);
            long cents = random.nextLong(1, 1_000_000);
            boolean blocks = random.nextInt(4) == 0;
            int first = random.nextInt(2);
            var id = client + "/" + i;
            var replies = IntStream.range(first, first + random.nextInt(1, 3))
                    .mapToObj(each -> PurseRef.of(instances.get(each % 2), from).once(id))
                    .map(purse ->
                            blocks ? purse.ask(new Purse.PayNow(to, cents)) : purse.ask(new Purse.Pay(to, cents)));
            assertThat(replies.distinct()).hasSize(1);
            expected.addAndGet(from, -cents);
            expected.addAndGet(to, cents);
        }
        return true;
    }
}
