package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.postgres.database.DataSources;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the journal's behavior when the database fails. */
@Slow
class FaultTest {
    private static PostgresServer server;

    private final String schema = TestDatabase.schema();

    @BeforeAll
    static void start() {
        TestDatabase.assumeInstalled();
        server = PostgresServer.start("max_connections=20");
    }

    @AfterAll
    static void end() {
        if (server != null) {
            server.close();
        }
    }

    private PostgresJournal journal() {
        return PostgresJournal.at(server.url()).schema(schema);
    }

    private void sql(String statement) {
        try (var connection = DriverManager.getConnection(server.url());
                var once = connection.createStatement()) {
            once.execute(statement.replace("$", schema));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> texts(OpenJournal journal, String key) {
        return journal.read(key).entries().stream()
                .map(each -> new String(each.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void aCommitWhoseResponseIsLostIsNotWrittenTwice() {
        try (var proxy = new FaultyProxy(server.url());
                var open = PostgresJournal.at(proxy.url()).schema(schema).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            for (int i = 2; i <= 10; i++) {
                proxy.dropNextResponse();
                append(open, "/a", i, Kind.CHANGE, "" + i).join();
            }
            assertThat(proxy.hasDroppedResponse()).isTrue();
            assertThat(texts(open, "/a")).containsExactly("one", "2", "3", "4", "5", "6", "7", "8", "9", "10");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"53100", "XX000"})
    void aFatalErrorAfterACommitDoesNotGetTheNextBatchAcknowledgedUnwritten(String sqlState) {
        try (var proxy = new FaultyProxy(server.url());
                var open = PostgresJournal.at(proxy.url())
                        .schema(schema)
                        .lease(Duration.ofHours(1))
                        .open()) {
            proxy.panicAfterCommitOf("first payload", sqlState);
            var first = append(open, "/a", 1, Kind.CHANGE, "first payload");
            first.exceptionally(failure -> null).join();
            append(open, "/b", 1, Kind.CHANGE, "second").join();

            assertThat(proxy.hasPanicked()).isTrue();
            assertThat(texts(open, "/b")).containsExactly("second");
            assertThat(first).isCompleted();
            assertThat(texts(open, "/a")).containsExactly("first payload");
        }
    }

    @Test
    void aFatalErrorAfterTheCommitOfALargeStateIsNotARefusal() {
        try (var proxy = new FaultyProxy(server.url());
                var open = PostgresJournal.at(proxy.url())
                        .schema(schema)
                        .lease(Duration.ofHours(1))
                        .open()) {
            proxy.panicAfterCommitOf("large payload", "53100");
            append(open, "/a", 1, Kind.CHANGE, "large payload".repeat(100_000)).join();

            assertThat(proxy.hasPanicked()).isTrue();
            assertThat(texts(open, "/a")).hasSize(1);
        }
    }

    @Test
    void aStateIsNotReadFromALaggingStandby() {
        var source = DataSources.of(server.url() + "&targetServerType=any&ApplicationName=" + schema);
        try (var open = PostgresJournal.of(source)
                        .schema(schema)
                        .readers(1)
                        .timeout(Duration.ofSeconds(3))
                        .open();
                var standby = server.startStandby()) {
            var onStandby = new Sql(standby.url(), schema);
            onStandby.run("SELECT pg_wal_replay_pause()");
            Eventually.holds(() -> assertThat(onStandby.value("SELECT pg_is_wal_replay_paused()"))
                    .isEqualTo("t"));
            append(open, "/a", 1, Kind.CHANGE, "one").join();

            source.setURL(standby.url());
            var reader = " FROM pg_stat_activity WHERE application_name = '" + schema
                    + "' AND pid <> (SELECT backend FROM $.casty_writer WHERE id = 0)";
            var onPrimary = new Sql(server.url(), schema);
            onPrimary.run("SELECT pg_terminate_backend(pid)" + reader);
            Eventually.holds(
                    () -> assertThat(onPrimary.run("SELECT pid" + reader)).isEmpty());

            assertThatThrownBy(() -> open.read("/a")).isInstanceOf(JournalUnavailableException.class);

            source.setURL(server.url());
            assertThat(texts(open, "/a")).containsExactly("one");
        }
    }

    @Test
    void noEntryFollowsACommitThatSucceededAfterItsTimeout() {
        try (var open = journal().timeout(Duration.ofSeconds(2)).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            // The entry is blocked, and commits after its writer has timed out.
            try (var connection = DriverManager.getConnection(server.url());
                    var lock = connection.createStatement()) {
                connection.setAutoCommit(false);
                lock.execute("LOCK TABLE " + schema + ".casty_actor IN EXCLUSIVE MODE");
                assertThatThrownBy(
                                () -> append(open, "/a", 2, Kind.CHANGE, "two").join())
                        .hasCauseInstanceOf(JournalUnavailableException.class);
                connection.commit();
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
            assertThatThrownBy(
                            () -> append(open, "/a", 3, Kind.CHANGE, "behind").join())
                    .hasCauseInstanceOf(JournalException.class);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(open.obstacle()).isEmpty());
            assertThat(texts(open, "/a")).doesNotContain("behind");
            long last = open.read("/a").sequence();
            append(open, "/a", last + 1, Kind.CHANGE, "after reading").join();
            assertThat(texts(open, "/a")).startsWith("one").endsWith("after reading");
        }
    }

    @Test
    void aShortRestartIsNotNoticed() {
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            server.stop();
            var second = append(open, "/a", 2, Kind.CHANGE, "two");
            var read = open.readAsync("/a");
            server.startAgain();
            second.join();
            assertThat(read.join().sequence()).isEqualTo(2);
        }
    }

    @Test
    void aLongOutageIsReportedAndTheJournalRecovers() {
        try (var open = journal().timeout(Duration.ofSeconds(2)).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            server.stop();
            assertThatThrownBy(() -> append(open, "/a", 2, Kind.CHANGE, "two").join())
                    .hasCauseInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("refused");
            assertThatThrownBy(() -> open.read("/a")).isInstanceOf(JournalUnavailableException.class);
            assertThat(open.obstacle()).isPresent();
            server.startAgain();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(open.obstacle()).isEmpty());
            append(open, "/a", open.read("/a").sequence() + 1, Kind.CHANGE, "two")
                    .join();
            assertThat(texts(open, "/a")).containsExactly("one", "two");
        }
    }

    @Test
    void writesResumeWhenAReadOnlyServerBecomesWritable() {
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            sql("ALTER ROLE casty SET default_transaction_read_only = on");
            sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND usename"
                    + " = 'casty'");
            var second = append(open, "/a", 2, Kind.CHANGE, "two");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(open.obstacle()).isPresent());
            sql("BEGIN READ WRITE; ALTER ROLE casty RESET default_transaction_read_only; COMMIT");
            second.join();
        }
    }

    @Test
    void oldDeletedKeysArePurged() {
        try (var open = journal().open()) {
            append(open, "/old", 1, Kind.CHANGE, "one").join();
            append(open, "/old", 2, Kind.DELETION, "").join();
            append(open, "/new", 1, Kind.CHANGE, "one").join();
            append(open, "/new", 2, Kind.DELETION, "").join();
        }
        sql("UPDATE $.casty_actor SET deleted_at = now() - interval '2 days' WHERE key = '/old'");
        try (var open = journal().open()) {
            append(open, "/other", 1, Kind.CHANGE, "one").join();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(open.read("/old").sequence()).isZero());
            assertThat(open.read("/new").sequence()).isEqualTo(2);
        }
    }

    @Test
    void aLargeStateIsKept() {
        var bytes = new byte[Depth.of(5, 25, 100) << 20];
        new Random(1).nextBytes(bytes);
        try (var open = journal().open()) {
            FutureReceipt.of(receipt -> open.append("/large", 1, Kind.SNAPSHOT, bytes, receipt))
                    .join();
            assertThat(open.read("/large").entries().getFirst().payload()).isEqualTo(bytes);
        }
    }

    @Test
    void aFullDiskRefusesEntriesUntilSpaceIsFreed() {
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            failInserts("53100", "true");
            assertThatThrownBy(() -> append(open, "/a", 2, Kind.CHANGE, "two").join())
                    .hasCauseInstanceOf(JournalFullException.class);
            assertThat(open.obstacle()).isPresent();
            sql("DROP TRIGGER fail ON $.casty_actor");
            append(open, "/a", 2, Kind.CHANGE, "two").join();
            assertThat(open.obstacle()).isEmpty();
            assertThat(texts(open, "/a")).containsExactly("one", "two");
        }
    }

    private void failInserts(String state, String condition) {
        sql("""
            CREATE OR REPLACE FUNCTION $.fail() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN RAISE EXCEPTION USING ERRCODE = ''%s'', MESSAGE = ''the test wants it so''; END';
            CREATE TRIGGER fail BEFORE INSERT OR UPDATE ON $.casty_actor FOR EACH ROW WHEN (%s) EXECUTE FUNCTION $.fail()
            """.formatted(state, condition));
    }

    @Test
    void aRefusedEntryDoesNotAffectOthers() {
        try (var open = journal().open()) {
            failInserts("22000", "NEW.key = '/13'");
            var entries = IntStream.range(0, 100)
                    .mapToObj(each ->
                            append(open, "/" + each, 1, Kind.CHANGE, "x").handle((done, failure) -> failure))
                    .toList();
            for (int i = 0; i < entries.size(); i++) {
                if (i == 13) {
                    assertThat(entries.get(i).join()).hasMessageContaining("/13: ERROR: the test wants it so");
                } else {
                    assertThat(entries.get(i).join()).isNull();
                }
            }
        }
    }

    @Test
    void keysThatPostgresCantStoreAreRefusedByName() {
        try (var open = journal().open()) {
            for (var key : List.of("/a\0", "/\ud83d", "/" + "k".repeat(2000))) {
                assertThatThrownBy(() -> append(open, key, 1, Kind.CHANGE, "x").join())
                        .hasCauseInstanceOf(JournalException.class)
                        .hasMessageContaining("the key /");
            }
            var longest = "/" + "\u20ac".repeat(666);
            append(open, longest, 1, Kind.CHANGE, "x").join();
            append(open, "/\ud83d\ude00", 1, Kind.CHANGE, "x").join();
            assertThat(open.keys()).containsExactlyInAnyOrder(longest, "/\ud83d\ude00");
        }
    }

    @Test
    void acknowledgedEntriesAreDurableEvenIfTheUserCommitsAsynchronously() {
        sql("ALTER ROLE casty SET synchronous_commit = off");
        try (var open = journal().open()) {
            for (int i = 1; i <= 20; i++) {
                append(open, "/a", i, Kind.CHANGE, "" + i).join();
            }
            server.kill();
            server.startAgain();
            assertThat(open.read("/a").sequence()).isEqualTo(20);
        } finally {
            sql("ALTER ROLE casty RESET synchronous_commit");
        }
    }

    @Test
    void anEntryIsNotAcknowledgedUntilTheSynchronousStandbyHasIt() {
        try (var open = journal().open()) {
            sql("ALTER ROLE casty SET statement_timeout = '1s'");
            sql("SELECT pg_terminate_backend(backend) FROM $.casty_writer");
            sql("ALTER SYSTEM SET synchronous_standby_names = 'nobody'");
            sql("SELECT pg_reload_conf()");
            var entry = append(open, "/a", 1, Kind.CHANGE, "one");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(open.obstacle()).isPresent());
            assertThat(entry).isNotDone();
            sql("ALTER SYSTEM RESET synchronous_standby_names");
            sql("SELECT pg_reload_conf()");
            entry.join();
            assertThat(texts(open, "/a")).containsExactly("one");
        } finally {
            sql("ALTER ROLE casty RESET statement_timeout");
        }
    }

    @Test
    void aRestartStartsANewGenerationForACluster() {
        try (var first = journal().lease(Duration.ofMillis(250)).openShared();
                var second = journal().lease(Duration.ofMillis(250)).openShared()) {
            server.stop();
            server.startAgain();

            Eventually.holds(() -> assertThat(first.generation()).isPositive().isEqualTo(second.generation()));
        }
    }

    private String lastId = "";

    /** Appends a change that answers a new request, and remembers its id. */
    private CompletableFuture<Void> answerNext(OpenJournal open) {
        long sequence = open.read("/a").sequence() + 1;
        lastId = "request " + sequence;
        return Requests.answer(
                open, sequence, "next".getBytes(StandardCharsets.UTF_8), Requests.row("/a", lastId, "paid"));
    }

    @Test
    void neitherAKeyNorItsRequestIsReadWhileTheirCommitIsInDoubt() {
        try (var open =
                WithoutActors.open(journal().timeout(Duration.ofSeconds(3)).lease(Duration.ofHours(1)))) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            configure("SET synchronous_standby_names = 'nobody'");
            CompletableFuture<?> heldBack;
            CompletableFuture<Optional<RequestRow>> lookup;
            try {
                // The server processes apply the setting one after another.
                Eventually.holds(() -> assertThatThrownBy(() -> answerNext(open).join())
                        .hasCauseInstanceOf(JournalUnavailableException.class));

                assertThatThrownBy(() -> open.read("/a")).isInstanceOf(JournalUnavailableException.class);
                assertThat(open.read("/b").entries()).isEmpty();
                assertThat(Requests.find(open, "/a", "other")).isEmpty();
                assertThat(new Sql(server.url(), schema)
                                .run("SELECT query FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
                        .as("abandoned backends are terminated")
                        .hasSizeLessThanOrEqualTo(1);
                heldBack = open.readAsync("/a");
                lookup = Requests.of(open).find("/a", lastId);
                assertThat(Requests.find(open, "/b", "other")).isEmpty();
                assertThat(lookup).isNotDone();
            } finally {
                configure("RESET synchronous_standby_names");
            }

            Eventually.holds(() -> assertThat(heldBack).isDone());
            assertThat(lookup.join()).isPresent();
            Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
            append(open, "/a", open.read("/a").sequence() + 1, Kind.CHANGE, "last")
                    .join();
            assertThat(texts(open, "/a")).startsWith("one").endsWith("next", "last");
        }
    }

    private void configure(String change) {
        sql("ALTER SYSTEM " + change);
        sql("SELECT pg_reload_conf()");
    }

    @Test
    void aReloadCantTurnOffSynchronousCommit() {
        var admin = new Sql(server.url(), schema);
        try (var open = journal().open()) {
            admin.trigger("casty_actor", "IF current_setting('synchronous_commit') = 'off' THEN RAISE 'off'; END IF");
            configure("SET synchronous_commit = off");
            Eventually.holds(
                    () -> assertThat(admin.value("SHOW synchronous_commit")).isEqualTo("off"));

            assertThat(append(open, "/a", 1, Kind.CHANGE, "one")).succeedsWithin(Eventually.LIMIT);
        } finally {
            configure("RESET synchronous_commit");
        }
    }

    @Test
    void theJournalWaitsForAFreeConnectionSlot() throws SQLException {
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            sql("SELECT pg_terminate_backend(backend) FROM $.casty_writer");
            var others = IntStream.range(0, 12)
                    .mapToObj(_ -> {
                        try {
                            return DriverManager.getConnection(server.url());
                        } catch (SQLException e) {
                            throw new AssertionError(e);
                        }
                    })
                    .toList();
            var second = append(open, "/a", 2, Kind.CHANGE, "two");
            for (var each : others) {
                each.close();
            }
            second.join();
        }
    }

    @Test
    void tablesOfANewerVersionAreLeftAlone() {
        journal().open().close();
        sql("INSERT INTO $.casty_version (version) VALUES (99)");
        assertThatThrownBy(() -> journal().open())
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("have version 99");
    }

    @Test
    void theTablesCanBeCreatedManually() {
        sql(journal().script());
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
    }

    @Test
    void anUnreachableDatabaseFailsTheOpen() {
        server.stop();
        try {
            assertThatThrownBy(() -> journal().timeout(Duration.ofSeconds(1)).open())
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("can't be opened")
                    .hasMessageContaining("refused");
        } finally {
            server.startAgain();
        }
    }
}
