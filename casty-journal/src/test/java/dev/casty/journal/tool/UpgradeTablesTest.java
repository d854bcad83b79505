package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code upgrade-tables}, and the other commands on tables of both formats. */
@Slow
class UpgradeTablesTest {
    @TempDir
    Path directory;

    private final String url = TestServer.url();

    private Run run(String... arguments) {
        return Run.of(directory, arguments);
    }

    static void createOldTables(String url) throws SQLException {
        var script = shipped("V0.1__casty_actors.sql") + shipped("V0.2__casty_states.sql");
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute(script.replace("casty_", url.substring(url.lastIndexOf('=') + 1)));
        }
    }

    private static String shipped(String file) {
        try (var script = PostgresJournal.class.getResourceAsStream("/db/casty-postgres/" + file)) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void put(ActorSystem system, String item) {
        WarehouseRef warehouse = system.actor("warehouse", WarehouseRef.spec());
        ParcelRef parcel = system.actor("parcel", ParcelRef.spec(warehouse));
        parcel.ask(new Parcel.Put(item));
    }

    @Test
    void theUpgradeNeedsTablesAndAConfirmation() throws SQLException {
        assertThat(run("upgrade-tables", url, "--yes").err()).contains("has no journal tables");
        createOldTables(url);

        assertThat(run("upgrade-tables", url).err()).contains("rules out a rollback", "Add --yes");
        assertThat(run("upgrade-tables", url, "--yes").out()).contains("the tables were upgraded");
        assertThat(run("upgrade-tables", url, "--yes").out()).contains("have version 3 already", "--version-4");
        assertThat(run("upgrade-tables", url, "--yes", "--version-4").out()).contains("the tables were upgraded");
        assertThat(run("upgrade-tables", url, "--yes", "--version-4").out()).contains("have version 4 already");
    }

    @Test
    void aStateFromBothSidesOfTheUpgradeIsCopiedWholeIntoOldTables() throws SQLException {
        var copy = TestServer.url();
        createOldTables(url);
        createOldTables(copy);
        try (var system = ActorSystem.builder().journal(TestServer.journal(url)).build()) {
            put(system, "tea");
            assertThat(run("upgrade-tables", url, "--yes").out()).contains("the tables were upgraded");
            put(system, "milk");
        }

        run("copy", url, copy);

        assertThat(run("show", url, "/parcel", "--full").out()).contains("tea", "milk");
        assertThat(run("show", copy, "/parcel", "--full").out()).contains("tea", "milk");
        assertThat(run("upgrade-tables", copy, "--yes").out()).contains("the tables were upgraded");
    }
}
