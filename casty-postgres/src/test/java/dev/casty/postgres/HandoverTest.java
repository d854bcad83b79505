package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two instances of an application take turns at the journal while a deployment overlaps them. */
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
    @Slow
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
    @Slow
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
    @Slow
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
            var replies = IntStream.range(first, first + random.nextInt(1, 3))
                    .mapToObj(each -> PurseRef.of(instances.get(each % 2), from).once(client + "/" + cents))
                    .map(purse ->
                            blocks ? purse.ask(new Purse.PayNow(to, cents)) : purse.ask(new Purse.Pay(to, cents)));
            assertThat(replies.distinct()).hasSize(1);
            expected.addAndGet(from, -cents);
            expected.addAndGet(to, cents);
        }
        return true;
    }
}
