package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.postgres.database.TableFormat;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * The explicit switch of existing tables to version 3. A row in the writer table stands for a process of an earlier
 * release here; {@code TableRolloutTest} runs real ones.
 */
class TableUpgradeTest {
    private static final Claim CLAIM = new Claim(1, 1);

    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal(TableFormat.ENTRY_ROWS).timeout(Eventually.LIMIT);

    private List<String> versions() {
        return sql.run("SELECT version FROM $.casty_version ORDER BY version");
    }

    private void addEarlierRelease(String silence) {
        sql.run("INSERT INTO $.casty_writer (id, holder, name, session, seen_at) VALUES (7, gen_random_uuid(),"
                + " 'process 7 on old', 1, now() - interval '" + silence + "')");
    }

    private void assertThatEarlierReleaseIsRevoked() {
        assertThat(sql.run("SELECT session FROM $.casty_writer WHERE id = 7 AND holder IS NULL"))
                .containsExactly("2");
    }

    private static void change(OpenSharedJournal node, long sequence) {
        FutureReceipt.of(receipt -> node.append(CLAIM, "/a", sequence, Kind.CHANGE, new byte[1], receipt))
                .join();
    }

    @Test
    void runningNodesFollowTheSwitchOnTheSameConnections() {
        try (var first = journal.openShared();
                var second = journal.openShared()) {
            first.fence(CLAIM.range(), CLAIM.token()).join();
            change(first, 1);
            append(second, "register", 1, Kind.CHANGE, "one").join();

            assertThat(journal.upgradeTables()).isTrue();

            change(first, 2);
            assertThat(second.read("/a").entries()).hasSize(2);
            change(second, 3);
            append(first, "register", 2, Kind.CHANGE, "two").join();
            assertThat(first.read("/a").entries()).hasSize(3);
            assertThat(second.read("register").entries()).hasSize(2);
            assertThat(sql.run("SELECT tail_entries FROM $.casty_actor ORDER BY key"))
                    .containsExactly("2", "1");
            assertThat(sql.run("SELECT session FROM $.casty_writer WHERE id > 0"))
                    .as("the number of connections of each writer")
                    .containsExactly("1", "1");
        }
    }

    @Test
    void queryableStatesAreRefreshedFromEntryRowsAndTails() {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.ask(new Cart.Add("tea", 1));
            journal.upgradeTables();
            cart.ask(new Cart.Add("milk", 2));
        }
        sql.run("DELETE FROM $.casty_state");

        assertThat(journal.refreshStates()).isEqualTo(1);
        assertThat(sql.value("SELECT state->'items' FROM $.casty_state")).isEqualTo("{\"tea\": 1, \"milk\": 2}");
    }

    @Test
    void thereIsNothingToUpgradeASecondTimeOrWithoutTables() {
        assertThat(journal.upgradeTables()).isTrue();

        assertThat(journal.upgradeTables()).isFalse();
        assertThat(new Sql().journal().upgradeTables()).isFalse();
        assertThat(versions()).containsExactly("1", "2", "3");
    }

    @Test
    void aLiveProcessOfAnEarlierReleaseIsNamed() {
        addEarlierRelease("0 s");
        var upgrade = CompletableFuture.supplyAsync(journal.lease(Duration.ofHours(1))::upgradeTables);

        Eventually.holds(() -> {
            sql.run("UPDATE $.casty_writer SET batch = batch + 1 WHERE id = 7");
            assertThat(upgrade).isDone();
        });

        assertThatThrownBy(upgrade::join)
                .hasCauseInstanceOf(JournalException.class)
                .hasMessageContaining("can't be upgraded while an earlier release of Casty uses it: process 7 on old");
        assertThat(versions()).containsExactly("1", "2");
    }

    @Test
    void aProcessOfAnEarlierReleaseThatIsSilentForALeaseIsRevoked() {
        addEarlierRelease("0 s");

        assertThat(journal.lease(Duration.ofMillis(50)).upgradeTables()).isTrue();

        assertThatEarlierReleaseIsRevoked();
    }

    @Test
    void theScriptWaitsUntilEarlierReleasesHaveBeenSilentForAMinute() {
        addEarlierRelease("0 s");
        assertThatThrownBy(() -> sql.run(journal.upgradeScript()))
                .hasMessageContaining("process 7 on old runs an earlier release of Casty, and must be stopped first");
        assertThat(versions()).containsExactly("1", "2");

        sql.run("UPDATE $.casty_writer SET seen_at = now() - interval '61 s' WHERE id = 7");
        try (var open = journal.migrate(false).openShared()) {
            sql.run(journal.upgradeScript());

            append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
        assertThatEarlierReleaseIsRevoked();
        assertThat(sql.run("SELECT tail_entries FROM $.casty_actor")).containsExactly("1");
    }

    /** This is what keeps a paused process of an earlier release from reading a state without its tail. */
    @Test
    void theColumnThatEarlierReleasesReadAndWriteIsGone() {
        journal.upgradeTables();

        assertThatThrownBy(() -> sql.run("SELECT pieces FROM $.casty_entry")).hasMessageContaining("does not exist");
    }

    @Test
    void aUserWhoDoesNotOwnTheTablesKeepsUsingThemAndIsToldAboutTheScript() {
        sql.run("CREATE ROLE $ LOGIN PASSWORD 'x'; GRANT USAGE ON SCHEMA $ TO $;"
                + " GRANT ALL ON ALL TABLES IN SCHEMA $ TO $");
        var url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";
        var restricted = PostgresJournal.at(url).schema(sql.schema());
        try (var open = restricted.open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            assertThatThrownBy(restricted::upgradeTables)
                    .hasMessageContaining("this user may not change them")
                    .hasMessageContaining("db/casty-upgrade/casty_version_3.sql");

            journal.upgradeTables();

            append(open, "/a", 2, Kind.CHANGE, "two").join();
            assertThat(open.read("/a").entries()).hasSize(2);
        } finally {
            sql.run("DROP OWNED BY $; DROP ROLE $");
        }
    }

    @Test
    @Slow
    void writersContinueWhileTheUpgradeWaitsForABackup() throws SQLException {
        try (var open = journal.open();
                var backup = sql.hold("LOCK TABLE $.casty_actor, $.casty_entry IN ACCESS SHARE MODE")) {
            var upgrade = CompletableFuture.supplyAsync(journal::upgradeTables);
            Eventually.holds(() -> assertThat(sql.run(
                            "SELECT pid FROM pg_locks WHERE NOT granted AND relation = '$.casty_actor'::regclass"))
                    .isNotEmpty());

            append(open, "/a", 1, Kind.CHANGE, "one").join();
            assertThat(upgrade).isNotDone();
            backup.rollback();

            assertThat(upgrade.join()).isTrue();
            assertThat(open.read("/a").entries()).hasSize(1);
        }
    }
}
