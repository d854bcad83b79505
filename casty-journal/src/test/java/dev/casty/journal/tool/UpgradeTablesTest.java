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
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code upgrade-tables}, and the other commands on older tables. */
@Slow
class UpgradeTablesTest {
    @TempDir
    Path directory;

    private final String url = TestServer.url();

    private Run run(String... arguments) {
        return Run.of(directory, arguments);
    }

    private static void createOldTables(String url) throws SQLException {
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

        assertThat(run("upgrade-tables", url).err()).contains("can't be undone", "Add --yes");
        assertThat(run("upgrade-tables", url, "--yes").out()).contains("the tables were upgraded");
        assertThat(run("upgrade-tables", url, "--yes", "--version-4").out()).contains("have version 4 already");
    }

    @Test
    void otherCommandsRefuseOlderTablesAndNameTheUpgrade() throws SQLException {
        var current = TestServer.url();
        try (var system =
                ActorSystem.builder().journal(TestServer.journal(current)).build()) {
            put(system, "tea");
        }
        createOldTables(url);

        var runs = List.of(
                run("list", url),
                run("verify", url),
                run("show", url, "/parcel"),
                run("delete", url, "/parcel", "--yes"),
                run("copy", url, TestServer.url()),
                run("copy", current, url));

        assertThat(runs)
                .allSatisfy(each -> assertThat(each.err()).contains("have version 2", "casty-journal upgrade-tables"));
        assertThat(run("upgrade-tables", url, "--yes").out()).contains("the tables were upgraded");
        run("copy", current, url);
        assertThat(run("show", url, "/parcel", "--full").out()).contains("tea");
    }
}
