package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Queryable;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.journal.Claim;
import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.WakeTime;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One process and a cluster take turns on the same tables. */
@Slow
@Rotating
class SwitchingModesTest {
    private static final Duration LONG_LEASE = Duration.ofHours(1);
    private static final Duration NO_LEASE = Duration.ofMillis(1);
    private static final int SAVERS = 6;

    private final Sql sql = new Sql();

    @Actor
    @Durable
    @Keyed("saver")
    @Queryable
    @Prefix("Saver")
    static final class Saver {
        record Give(SaverRef to, int cents) {}

        record Credit(int cents) {}

        record Read() {}

        int cents;

        @Nullable
        SaverRef lastPayee;

        Saver(int number) {}

        @On
        void give(Give order, SaverContext ctx) {
            lastPayee = order.to();
            ctx.deliverTo(order.to()).send(new Credit(order.cents()));
        }

        @On
        void credit(Credit credit) {
            cents += credit.cents();
        }

        @On
        int read(Read query) {
            return cents;
        }
    }

    private interface Turn {
        void run(ActorSystem system, PostgresJournal journal) throws SQLException;
    }

    private void run(boolean isClustered, Turn turn) throws SQLException {
        var journal = sql.journal().timeout(Eventually.LIMIT);
        if (isClustered) {
            try (var cluster = DevelopmentCluster.startWithSharedJournal(3, journal, SwitchingModesTest::patient)) {
                turn.run(cluster.node(0), journal);
            }
        } else {
            try (var system = process(journal)) {
                turn.run(system, journal);
            }
        }
    }

    private static ClusterConfig.Builder patient(ClusterConfig.Builder config) {
        return config.lease(Duration.ofSeconds(15)).suspicionMultiplier(50).askTimeout(Eventually.LIMIT);
    }

    private static ActorSystem process(PostgresJournal journal) {
        return ActorSystem.builder()
                .journal(journal)
                .askTimeout(Eventually.LIMIT)
                .build();
    }

    private static ActorSystem node(PostgresJournal journal) {
        return ClusterSystem.start(
                patient(ClusterConfig.local().port(0)).journal(journal).build());
    }

    /** Has each saver give a cent to the next one, directly and through the outbox, whose relay is not started. */
    private void giveAll(ActorSystem system, PostgresJournal journal, String requestId) throws SQLException {
        try (var outbox = PostgresOutbox.open(journal, system);
                var connection = DriverManager.getConnection(sql.url())) {
            connection.setAutoCommit(false);
            for (int number = 0; number < SAVERS; number++) {
                var payee = SaverRef.of(system, number + 1);
                SaverRef.of(system, number).once(requestId).ask(new Saver.Give(payee, 1));
                outbox.deliverTo(connection, payee).send(new Saver.Credit(100));
            }
            connection.commit();
        }
    }

    private void relayUntil(ActorSystem system, PostgresJournal journal, int cents) {
        try (var outbox = PostgresOutbox.start(journal, system)) {
            outbox.wake();
            Eventually.holds(() -> assertThat(
                            sql.run("SELECT state->>'cents' FROM $.casty_state WHERE actor_key[1] BETWEEN '1' AND '6'"))
                    .hasSize(SAVERS)
                    .containsOnly(String.valueOf(cents)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestIdsOutboxRowsAndSqlRowsCarryOver(boolean startsClustered) throws SQLException {
        var prefix = startsClustered ? "shared:/saver-" : "/saver-";
        run(startsClustered, (system, journal) -> giveAll(system, journal, "first"));
        run(!startsClustered, (system, journal) -> {
            relayUntil(system, journal, 101);
            giveAll(system, journal, "first");
            SaverRef.of(system, 0).ask(new Saver.Give(SaverRef.of(system, 7), 5));
            giveAll(system, journal, "second");
            Eventually.holds(() ->
                    assertThat(SaverRef.of(system, 7).ask(new Saver.Read())).isEqualTo(5));
        });
        // The range of a row follows from the layout of its key, whichever mode has created it.
        assertThat(sql.run("SELECT key || ' ' || coalesce(range, -1) FROM $.casty_actor WHERE key LIKE '%saver-7'"))
                .containsExactly(prefix + "7 " + (startsClustered ? SharedJournal.rangeOf(prefix + 7) : -1));

        run(startsClustered, (system, journal) -> relayUntil(system, journal, 302));

        assertThat(sql.run("SELECT key || ' ' || (state->>'lastPayee') FROM $.casty_state WHERE actor_key[1] <"
                        + " '6' ORDER BY key"))
                .isEqualTo(IntStream.range(0, SAVERS)
                        .mapToObj(each -> prefix + each + " " + prefix + (each + 1))
                        .toList());
        sql.run("DELETE FROM $.casty_state WHERE actor_key[1] = '7'");
        assertThat(sql.journal().refreshStates()).as("the row that was deleted").isOne();
    }

    private static byte[] dueAt(long millis) {
        return WakeTime.put(millis, new byte[1]);
    }

    @Test
    void eachNodeWakesTheActorsOfAProcessThatAreInItsRanges() {
        var keys = IntStream.range(0, 40).mapToObj(each -> "/saver-" + each).toList();
        try (var process = sql.journal().open()) {
            IntStream.range(0, keys.size())
                    .mapToObj(at -> FutureReceipt.of(
                            receipt -> process.append(keys.get(at), 1, Kind.SNAPSHOT, dueAt(1_000 + at), receipt)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        var last = keys.getLast();
        var ranges = Set.of(SharedJournal.rangeOf(last));
        assertThat(keys)
                .filteredOn(key -> ranges.contains(SharedJournal.rangeOf(key)))
                .containsExactly(last);

        try (var node = sql.journal().openShared()) {
            assertThat(node.due(ranges, 1_038, 9_000, 2).join()).isEqualTo(new Due(List.of(), 1_039));
            assertThat(node.due(ranges, 5_000, 9_000, 2).join()).isEqualTo(new Due(List.of(last), 9_000));
            assertThat(node.due(Set.of(SharedJournal.rangeOf(keys.getFirst())), 1_000, 9_000, 2)
                            .join()
                            .keys())
                    .containsExactly(keys.getFirst());
        }
    }

    @Test
    void aProcessWakesTheActorsOfACluster() {
        try (var node = sql.journal().openShared()) {
            node.fence(7, 1).join();
            FutureReceipt.of(receipt ->
                            node.append(new Claim(7, 1), "shared:/saver-1", 1, Kind.SNAPSHOT, dueAt(1_000), receipt))
                    .join();
        }

        try (var process = sql.journal().open()) {
            assertThat(process.due(5_000, 9_000, 2).join()).isEqualTo(new Due(List.of("shared:/saver-1"), 9_000));
        }
    }

    @Test
    void neitherModeStartsWhileTheOtherIsRunning() {
        var journal = sql.journal().lease(Duration.ofMillis(500));
        try (var process = journal.open()) {
            assertThatThrownBy(() -> sql.journal().openShared())
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("is open already");
            assertThat(process.obstacle()).isEmpty();
        }
        try (var node = journal.openShared()) {
            assertThatThrownBy(() -> sql.journal().open())
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("is open already");
            assertThat(node.obstacle()).isEmpty();
        }
    }

    /** With a long lease a process sends no heartbeat during the test, so it looks paused to one with a short lease. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedInstanceNeitherWritesNorKeepsAnsweringAfterTheOtherModeHasTakenOver(boolean isPausedClustered) {
        var slow = sql.journal().lease(LONG_LEASE);
        var fast = sql.journal().lease(NO_LEASE);
        try (var paused = isPausedClustered ? node(slow) : process(slow)) {
            var stale = SaverRef.of(paused, 1);
            stale.ask(new Saver.Credit(1));
            SaverRef.of(paused, 2).ask(new Saver.Credit(1));
            (isPausedClustered ? fast.open() : fast.openShared()).close();
            var next = sql.journal();
            try (var successor = isPausedClustered ? process(next) : node(next)) {
                SaverRef.of(successor, 1).ask(new Saver.Credit(10));

                assertThatThrownBy(() -> SaverRef.of(paused, 2).ask(new Saver.Credit(100)))
                        .isInstanceOf(AskException.class);
                assertThatThrownBy(() -> stale.ask(new Saver.Read(), Duration.ofSeconds(1)))
                        .isInstanceOf(AskException.class);

                assertThat(SaverRef.of(successor, 1).ask(new Saver.Read())).isEqualTo(11);
                assertThat(SaverRef.of(successor, 2).ask(new Saver.Read())).isEqualTo(1);
            }
        }
    }
}
