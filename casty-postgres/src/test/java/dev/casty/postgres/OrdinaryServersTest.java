package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.EncodingCheck;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.ServerTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** No result depends on a server's defaults, on the driver's options or on the JVM's locale. */
class OrdinaryServersTest {
    private final Sql sql = new Sql();

    private DatabaseConnection connect(String url) throws SQLException {
        return PostgresJournal.at(url)
                .schema(sql.schema())
                .database()
                .connect(Purpose.onPrimary(), Connector.Step.NONE);
    }

    private DatabaseConnection connectWith(String setting) throws SQLException {
        return connect(sql.url() + "&options=-c%20" + setting);
    }

    @Test
    void aDoubleIsNotRounded() throws SQLException {
        try (var connection = connectWith("extra_float_digits=0")) {
            assertThat(connection.query("SELECT 10 / 3::float8", row -> row.getDouble(1)))
                    .containsExactly(10 / 3.0);
        }
    }

    @Test
    void onlyAConnectionOfTheJournalsOwnKeepsItsSettings() throws SQLException {
        var applications = new PGSimpleDataSource();
        applications.setURL(sql.url());

        assertThat(sessionSettings(PostgresJournal.at(sql.url())))
                .contains("enable_seqscan", "lock_timeout")
                .doesNotContain("synchronous_commit", "statement_timeout");
        assertThat(sessionSettings(PostgresJournal.of(applications))).doesNotContain("enable_seqscan");
        assertThat(sessionSettings(PostgresJournal.at(sql.url() + "&prepareThreshold=0")))
                .doesNotContain("enable_seqscan");
    }

    private List<String> sessionSettings(PostgresJournal journal) throws SQLException {
        try (var connection =
                journal.schema(sql.schema()).database().connect(Purpose.onPrimary(), Connector.Step.NONE)) {
            connection.execute("CREATE TEMPORARY TABLE kept AS SELECT name FROM pg_settings WHERE source = 'session'");
            return connection.queryStrings("TABLE kept");
        }
    }

    @Test
    void aStatementHasAsLongAsTheJournalsTimeout() throws SQLException {
        try (var connection = connectWith("statement_timeout=1000")) {
            assertThat(connection.query("SELECT current_setting('statement_timeout')", row -> row.getString(1)))
                    .containsExactly("20s");
        }
    }

    @Test
    void anIndexBuildHasNoTimeoutAndTheSessionGetsItsOwnBack() throws SQLException {
        try (var connection = connectWith("statement_timeout=1000")) {
            var record = "INSERT INTO timeouts SELECT current_setting('statement_timeout')";
            connection.execute("CREATE TEMPORARY TABLE timeouts (value text)");

            ServerTimeouts.runWithout(connection, List.of(record));
            connection.execute(record);

            assertThat(connection.query("SELECT value FROM timeouts", row -> row.getString(1)))
                    .containsExactly("0", "1s");
        }
    }

    @Test
    void theTablesAreCreatedAlthoughTheDriverDescribesEachRequestFirst() {
        try (var open = PostgresJournal.at(sql.url() + "&prepareThreshold=-1")
                .schema(sql.schema())
                .open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();

            assertThat(open.read("/a").entries()).hasSize(1);
        }
    }

    @Test
    void anotherEncodingIsRefusedOnlyWithViews() throws SQLException {
        sql.run("CREATE DATABASE $ ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        try (var connection = connect(sql.url().replaceFirst("/[^/?]*\\?", "/" + sql.schema() + "?"))) {
            EncodingCheck.run(connection, false);

            assertThatThrownBy(() -> EncodingCheck.run(connection, true))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContainingAll("LATIN1", "UTF8");
        }
    }

    /** Constants are formatted when their class is loaded, so changing the locale in a test would come too late. */
    @Test
    void noStatementFormatsANumberWithTheDigitsOfTheLocale() throws IOException {
        var localized = Pattern.compile("%(\\d\\$)?\\d*d");
        try (var files = Files.walk(Path.of("src/main/java"))) {
            for (var each : files.filter(Files::isRegularFile).toList()) {
                assertThat(localized.matcher(Files.readString(each)).find())
                        .as("%s must format numbers with %%s", each)
                        .isFalse();
            }
        }
    }
}
