package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static dev.casty.postgres.Requests.answer;
import static dev.casty.postgres.Requests.find;
import static dev.casty.postgres.Requests.reply;
import static dev.casty.postgres.Requests.row;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The upgrade of older tables at startup and on request. Rows in the writer table stand for other processes here;
 * {@code TableRolloutTest} runs real ones.
 */
class TableUpgradeTest {
    /** Holders that support tables up to version 2, 3 and 4. */
    private static final String UP_TO_2 = "00000000-0000-4000-8000-000000000000";

    private static final String UP_TO_3 = "00000000-0000-8000-b000-000000000000";
    private static final String UP_TO_4 = "00000000-0000-8000-c000-000000000000";

    /** A merged row that has kept its first sequence number, and a snapshot in two pieces with a later change. */
    private static final String STATES = """
        INSERT INTO $.casty_actor (key, sequence, changed_at) VALUES ('/small', 4, now()), ('/large', 2, now());
        INSERT INTO $.casty_entry VALUES
            ('/small', 2, 0, 1, true, 2, int4send(5) || 'whole'::bytea || int4send(4) || 'four'::bytea),
            ('/large', 1, 0, 2, true, 1, convert_to(repeat('x', 1 << 20), 'UTF8')),
            ('/large', 1, 1, NULL, NULL, NULL, 'end'),
            ('/large', 2, 0, 1, false, 1, 'two')
        """;

    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal().timeout(Eventually.LIMIT);

    private List<String> versions() {
        return sql.run("SELECT version FROM $.casty_version ORDER BY version");
    }

    /** Returns the columns of all tables, and the rows of those that every version has. */
    private List<String> everything() {
        return sql.run("""
            SELECT table_name || '.' || column_name FROM information_schema.columns WHERE table_schema = '$'
            UNION ALL SELECT t::text FROM $.casty_version t UNION ALL SELECT t::text FROM $.casty_writer t
            UNION ALL SELECT t::text FROM $.casty_actor t UNION ALL SELECT md5(t::text) FROM $.casty_entry t ORDER BY 1
            """);
    }

    private void addProcess(String holder, String silence) {
        sql.run("INSERT INTO $.casty_writer (id, holder, name, session, seen_at) VALUES (7, '" + holder
                + "', 'process 7 on old', 1, now() - interval '" + silence + "')");
    }

    private void assertThatProcessIsRevoked() {
        assertThat(sql.run("SELECT session FROM $.casty_writer WHERE id = 7 AND holder IS NULL"))
                .containsExactly("2");
    }

    /** Runs a test with the journal of a user who has all privileges on the tables, but doesn't own them. */
    private void asOtherUser(Consumer<PostgresJournal> test) {
        sql.run("CREATE ROLE $ LOGIN PASSWORD 'x'; GRANT USAGE, CREATE ON SCHEMA $ TO $;"
                + " GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA $ TO $");
        try {
            var url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";
            test.accept(PostgresJournal.at(url).schema(sql.schema()));
        } finally {
            sql.run("DROP OWNED BY $; DROP ROLE $");
        }
    }

    private static List<String> entries(OpenJournal open, String key) {
        return open.read(key).entries().stream()
                .map(each -> each.kind() + " " + new String(each.payload(), UTF_8))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void tablesOfEachVersionOpenWithTheirRowsIntact(int version) {
        sql.createTables(version);
        sql.run(STATES);
        var rows = "SELECT md5(t::text) FROM $.casty_entry t ORDER BY 1";
        var before = sql.run(rows);

        try (var open = journal.open()) {
            assertThat(versions()).containsExactly("1", "2", "3", "4");
            assertThat(sql.run(rows)).isEqualTo(before);

            answer(open, 5, "five".getBytes(UTF_8), row("/small", "one", "paid"))
                    .join();
            assertThat(entries(open, "/small")).containsExactly("SNAPSHOT whole", "CHANGE four", "CHANGE five");
            assertThat(entries(open, "/large"))
                    .containsExactly("SNAPSHOT " + "x".repeat(1 << 20) + "end", "CHANGE two");
            assertThat(reply(find(open, "/small", "one"))).isEqualTo("paid");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nodesCanStartTogetherOnOlderTables(int version) {
        sql.createTables(version);
        sql.run(STATES);

        try (var threads = Executors.newCachedThreadPool()) {
            var reads = Stream.generate(() -> CompletableFuture.supplyAsync(this::readAsNode, threads))
                    .limit(4)
                    .toList();

            assertThat(reads)
                    .allSatisfy(each -> assertThat(each.join()).containsExactly("SNAPSHOT whole", "CHANGE four"));
        }
        assertThat(versions()).containsExactly("1", "2", "3", "4");
    }

    private List<String> readAsNode() {
        try (var node = journal.openShared()) {
            return entries(node, "/small");
        }
    }

    @Test
    void withoutAutomaticMigrationTheJournalNamesTheCommandAndChangesNothing() {
        sql.createTables(2);
        var before = everything();

        assertThatThrownBy(journal.migrate(false)::open)
                .isInstanceOf(JournalException.class)
                .hasMessageContainingAll("have version 2", "Automatic migration is turned off", "upgrade-tables");

        assertThat(everything()).isEqualTo(before);
        assertThat(journal.migrate(false).upgradeTables()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aUserWhoCannotAlterTheTablesGetsTheCommandAndNothingChanges(int version) {
        sql.createTables(version);
        sql.run(STATES);
        addProcess(UP_TO_2, "1 h");
        var before = everything();

        asOtherUser(restricted -> assertThatThrownBy(restricted.lease(Duration.ofMillis(50))::open)
                .isInstanceOf(JournalException.class)
                .hasMessageContainingAll(
                        "have version " + version,
                        "This user doesn't own them",
                        "casty-journal upgrade-tables 'postgresql://" + sql.value("SELECT current_user") + "@HOST/",
                        "?schema=" + sql.schema() + "&prefix=casty_' --yes",
                        "db/casty-tables/afterMigrate__casty_upgrade.sql"));

        assertThat(everything()).isEqualTo(before);
    }

    @Test
    void theNewTableHasTheGrantsOfTheOthersAndAMissingOneIsNamed() {
        sql.createTables(2);
        asOtherUser(restricted -> {
            journal.upgradeTables();

            try (var open = restricted.open()) {
                answer(open, 1, row("/a", "one", "paid")).join();
                assertThat(reply(find(open, "/a", "one"))).isEqualTo("paid");
            }
            sql.run("REVOKE DELETE ON $.casty_request FROM $");

            assertThatThrownBy(restricted::open).hasMessageContainingAll("GRANT DELETE ON", "casty_request");
        });
    }

    @Test
    void everyWayToUpgradeLeadsToVersion4() {
        List<Consumer<Sql>> ways = List.of(
                each -> each.journal().upgradeTables(),
                each -> each.journal().upgradeTablesTo(3),
                each -> each.journal().refreshStates(),
                each -> each.run(each.journal().upgradeScript()),
                each -> each.run(each.journal().upgradeScriptTo(3)),
                each -> each.run(each.journal().script()));

        assertThat(ways).allSatisfy(way -> {
            var tables = new Sql();
            tables.createTables(2);
            way.accept(tables);
            assertThat(tables.value("SELECT max(version) FROM $.casty_version")).isEqualTo("4");
        });
        assertThatThrownBy(() -> journal.upgradeTablesTo(5)).hasMessage("the table version must be 3 or 4, but was 5");
    }

    @Test
    void thereIsNothingToUpgradeWithoutTablesOrASecondTime() {
        assertThat(journal.upgradeTables()).isFalse();
        sql.createTables(1);

        assertThat(journal.upgradeTables()).isTrue();

        assertThat(journal.upgradeTables()).isFalse();
        assertThat(versions()).containsExactly("1", "3", "4");
    }

    @Test
    void queryableStatesAreRefreshedFromEntryRowsAndTails() {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.ask(new Cart.Add("tea", 1));
            sql.moveTailsIntoRows();
            cart.ask(new Cart.Add("milk", 2));
        }
        sql.run("DELETE FROM $.casty_state");

        assertThat(journal.refreshStates()).isEqualTo(1);
        assertThat(sql.value("SELECT state->'items' FROM $.casty_state")).isEqualTo("{\"tea\": 1, \"milk\": 2}");
    }

    @Test
    void aProcessThatSupportsVersion4KeepsItsLease() {
        sql.createTables(2);
        addProcess(UP_TO_4, "0 s");

        journal.openShared().close();

        assertThat(versions()).contains("4");
        assertThat(sql.run("SELECT holder FROM $.casty_writer WHERE id = 7 AND session = 1"))
                .containsExactly(UP_TO_4);
    }

    @ParameterizedTest
    @ValueSource(strings = {UP_TO_2, UP_TO_3})
    void aLiveProcessWithoutVersion4IsNamedAndTheNodeDoesNotStart(String holder) {
        sql.createTables(2);
        addProcess(holder, "0 s");
        var start = CompletableFuture.supplyAsync(journal.lease(Duration.ofHours(1))::openShared);

        Eventually.holds(() -> {
            sql.run("UPDATE $.casty_writer SET batch = batch + 1 WHERE id = 7");
            assertThat(start).isDone();
        });

        assertThatThrownBy(start::join)
                .hasCauseInstanceOf(JournalException.class)
                .hasMessageContaining("a release of Casty without table version 4 uses it: process 7 on old");
        assertThat(versions()).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {UP_TO_2, UP_TO_3})
    void aProcessWithoutVersion4ThatIsSilentForALeaseIsRevoked(String holder) {
        sql.createTables(2);
        addProcess(holder, "0 s");

        assertThat(journal.lease(Duration.ofMillis(50)).upgradeTables()).isTrue();

        assertThatProcessIsRevoked();
    }

    @ParameterizedTest
    @ValueSource(strings = {UP_TO_2, UP_TO_3})
    void theScriptWaitsUntilAProcessWithoutVersion4HasBeenSilentForAMinute(String holder) {
        sql.createTables(2);
        addProcess(holder, "0 s");
        assertThatThrownBy(() -> sql.run(journal.upgradeScript()))
                .hasMessageContaining("process 7 on old runs a release of Casty without table version 4");
        assertThat(versions()).containsExactly("1", "2");

        sql.run("UPDATE $.casty_writer SET seen_at = now() - interval '61 s' WHERE id = 7");
        sql.run(journal.upgradeScript());

        assertThatProcessIsRevoked();
        assertThat(versions()).contains("4");
    }

    /** This is what keeps a paused process from reading a state without its tail, or from overlooking a request id. */
    @ParameterizedTest
    @ValueSource(strings = {"pieces", "piece_count"})
    void theColumnsThatProcessesWithoutVersion4UseAreGone(String column) {
        sql.createTables(2);
        journal.upgradeTables();

        assertThatThrownBy(() -> sql.run("SELECT " + column + " FROM $.casty_entry"))
                .hasMessageContaining("does not exist");
    }

    @Test
    @Slow
    void writersContinueWhileTheUpgradeWaitsForABackup() throws SQLException {
        sql.createTables(2);
        try (var backup = sql.hold("LOCK TABLE $.casty_actor, $.casty_entry IN ACCESS SHARE MODE")) {
            var upgrade = CompletableFuture.supplyAsync(journal::upgradeTables);
            Eventually.holds(() -> assertThat(sql.run(
                            "SELECT pid FROM pg_locks WHERE NOT granted AND relation = '$.casty_actor'::regclass"))
                    .isNotEmpty());

            sql.run(STATES);
            assertThat(upgrade).isNotDone();
            backup.rollback();

            assertThat(upgrade.join()).isTrue();
        }
        assertThat(readAsNode()).hasSize(2);
    }

    @Test
    @Slow
    void theScriptGivesUpBehindABackupWithoutEffect() throws SQLException {
        sql.createTables(2);
        var before = everything();

        try (var backup = sql.hold("LOCK TABLE $.casty_entry IN ACCESS SHARE MODE")) {
            assertThatThrownBy(() -> sql.run(journal.upgradeScript())).hasMessageContaining("lock timeout");
            backup.rollback();
        }

        assertThat(everything()).isEqualTo(before);
    }

    /** A restore that doesn't drop the tables first leaves that of the requests behind, with ids of lost changes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRestoreOfAnOlderDumpStopsTheJournalAndTheNextStartUpgradesIt(boolean isShared) {
        try (var open = isShared ? journal.openShared() : journal.open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            sql.run("ALTER TABLE $.casty_entry RENAME piece_total TO piece_count;"
                    + " DELETE FROM $.casty_version WHERE version = 4;"
                    + " UPDATE $.casty_writer SET holder = NULL WHERE id >= 0");

            if (!isShared) {
                assertThatThrownBy(append(open, "/a", 2, Kind.CHANGE, "two")::join)
                        .hasMessageContainingAll("has stopped", "Restart the process", "have version 3");
            }

            Eventually.holds(() -> assertThat(open.obstacle().filter(Obstacle::lasting))
                    .get()
                    .asString()
                    .contains("has stopped", "have version 3"));
            assertThat(versions()).doesNotContain("4");
        }
        assertThatThrownBy(journal::open).hasMessageContainingAll("exists already", "DROP TABLE", "casty_request");

        sql.run("DROP TABLE $.casty_request");
        try (var open = journal.open()) {
            assertThat(entries(open, "/a")).containsExactly("CHANGE one");
        }
    }
}
