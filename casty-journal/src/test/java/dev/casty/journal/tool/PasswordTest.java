package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where the database password comes from. The tool runs in its own process, to control its environment. */
@Slow
class PasswordTest {
    private static final String PASSWORD = "tea:4 two";

    @TempDir
    Path directory;

    private static String list(String url, Map<String, String> environment) throws Exception {
        var command = Jvm.of(Main.class).command("list", url);
        command.environment().putAll(environment);
        return Jvm.run(command).output().strip();
    }

    @Test
    void thePasswordComesFromAVariableOrAFileAsForPsql() throws Exception {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        var rules = Files.createTempFile("casty-rules", ".conf");
        Files.writeString(rules, "host all casty 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
        // The server runs as another user.
        Files.setPosixFilePermissions(rules, PosixFilePermissions.fromString("rw-r--r--"));
        try (var server = PostgresServer.start("hba_file=" + rules)) {
            PostgresJournal.at(server.url()).open().close();
            try (var connection = DriverManager.getConnection(server.url());
                    var statement = connection.createStatement()) {
                statement.execute(
                        "CREATE ROLE clerk LOGIN PASSWORD '" + PASSWORD + "'; GRANT pg_read_all_data TO clerk");
            }
            var url = server.url().substring("jdbc:".length()).replace("user=casty", "user=clerk");
            var file = Files.writeString(
                    directory.resolve("passwords"), "127.0.0.1:*:*:clerk:" + PASSWORD.replace(":", "\\:") + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

            assertThat(list(url, Map.of("PGPASSWORD", PASSWORD))).contains("no actor has a state");
            assertThat(list(url, Map.of("PGPASSFILE", file.toString()))).contains("no actor has a state");
            assertThat(list(url, Map.of("PGPASSWORD", "coffee")))
                    .contains("clerk")
                    .doesNotContain("coffee");
        } finally {
            Files.delete(rules);
        }
    }
}
