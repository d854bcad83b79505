package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static dev.casty.postgres.Requests.answer;
import static dev.casty.postgres.Requests.find;
import static dev.casty.postgres.Requests.reply;
import static dev.casty.postgres.Requests.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.postgres.database.TableFormat;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The explicit switch of existing tables to version 4. A row in the writer table stands for a process of Preview 4. */
class RequestTableUpgradeTest {
    private final Sql sql = new Sql();

    private List<String> versions() {
        return sql.run("SELECT version FROM $.casty_version ORDER BY version");
    }

    private void addReleaseWithVersion3() {
        sql.run("INSERT INTO $.casty_writer (id, holder, name, session, seen_at)"
                + " VALUES (7, '00000000-0000-8000-b000-000000000000', 'process 7 on old', 1, now())");
    }

    @ParameterizedTest
    @EnumSource(names = {"ENTRY_ROWS", "TAILS"})
    void aRunningNodeKnowsOfTheTableBeforeItsNextReadOfAStateCompletes(TableFormat format) {
        var journal = sql.journal(format).timeout(Eventually.LIMIT);
        try (var open = journal.open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            assertThat(Requests.of(open).isEnabled()).isFalse();
            assertThat(find(open, "/a", "one")).isEmpty();

            assertThat(journal.upgradeTablesTo(4)).isTrue();

            assertThat(open.read("/a").entries()).hasSize(1);
            assertThat(Requests.of(open).isEnabled()).isTrue();
            answer(open, 2, row("/a", "one", "paid")).join();
            assertThat(reply(find(open, "/a", "one"))).isEqualTo("paid");
            assertThat(sql.value("SELECT session FROM $.casty_writer WHERE id = 0"))
                    .isEqualTo("1");
        }
        assertThat(journal.upgradeTablesTo(4)).isFalse();
        assertThat(journal.upgradeTables()).isFalse();
        sql.run(journal.upgradeScript() + journal.upgradeScriptTo(4));
        assertThatThrownBy(() -> sql.run("SELECT piece_count FROM $.casty_entry"))
                .hasMessageContaining("does not exist");
    }

    @Test
    void theReleasedWaysToVersion3StopThereAndTolerateAReleaseThatHasIt() {
        var journal = sql.journal(TableFormat.ENTRY_ROWS);
        addReleaseWithVersion3();

        assertThat(journal.upgradeTables()).isTrue();
        assertThat(journal.upgradeTables()).isFalse();
        sql.run(journal.upgradeScript() + journal.script());

        assertThat(versions()).containsExactly("1", "2", "3");
        assertThat(sql.value("SELECT holder FROM $.casty_writer WHERE id = 7")).isNotNull();
    }

    @Test
    void aReleaseWithoutVersion4MustBeSilentAndIsThenRevoked() {
        var journal = sql.journal(TableFormat.ENTRY_ROWS);
        addReleaseWithVersion3();

        assertThatThrownBy(() -> sql.run(journal.upgradeScriptTo(4)))
                .hasMessageContaining("process 7 on old runs an earlier release of Casty, and must be stopped first");
        assertThat(versions()).containsExactly("1", "2");

        assertThat(journal.lease(Duration.ofMillis(50)).upgradeTablesTo(4)).isTrue();
        assertThat(sql.run("SELECT session FROM $.casty_writer WHERE id = 7 AND holder IS NULL"))
                .containsExactly("2");
    }

    @Test
    void theNewTableHasTheGrantsOfTheOthersAndAMissingOneIsNamed() {
        var journal = sql.journal(TableFormat.TAILS);
        sql.run("CREATE ROLE $ LOGIN PASSWORD 'x'; GRANT USAGE ON SCHEMA $ TO $;"
                + " GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA $ TO $");
        var url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";
        var restricted = PostgresJournal.at(url).schema(sql.schema());
        try {
            try (var open = restricted.open()) {
                assertThatThrownBy(() -> restricted.upgradeTablesTo(4))
                        .hasMessageContaining("db/casty-version-4/casty_version_4.sql");
                journal.upgradeTablesTo(4);

                answer(open, 1, row("/a", "one", "paid")).join();
                assertThat(reply(find(open, "/a", "one"))).isEqualTo("paid");
            }
            sql.run("REVOKE DELETE ON $.casty_request FROM $");

            assertThatThrownBy(restricted::open).hasMessageContainingAll("GRANT DELETE ON", "casty_request");
        } finally {
            sql.run("DROP OWNED BY $; DROP ROLE $");
        }
    }

    /** A restore that doesn't drop the tables first leaves that of the requests behind, with ids of lost changes. */
    @Test
    void afterTheRestoreOfVersion3NoIdIsWrittenToOrReadFromALeftoverTable() {
        var journal = sql.journal().timeout(Eventually.LIMIT);
        try (var open = journal.open()) {
            answer(open, 1, row("/a", "one", "paid")).join();
            sql.run("ALTER TABLE $.casty_entry RENAME piece_total TO piece_count;"
                    + " DELETE FROM $.casty_version WHERE version = 4");
            open.read("/a");

            assertThatThrownBy(answer(open, 2, row("/a", "two", "paid"))::join).hasMessageContaining("version 4");

            assertThat(Requests.of(open).isEnabled()).isFalse();
            assertThat(find(open, "/a", "one")).isEmpty();
            append(open, "/a", 2, Kind.CHANGE, "two").join();
        }
        assertThatThrownBy(() -> journal.upgradeTablesTo(4)).hasMessageContaining("exists already");
    }
}
