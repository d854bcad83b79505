package dev.casty.tests.readmodels;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.query.ViewNotReadyException;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the guide's commands for restoring a dump. */
@Slow
class RestoreTest {
    private final TestSchema schema = TestSchema.create();
    private final String database = "--dbname=" + schema.url().substring("jdbc:".length());
    private final String ownSchema = "--schema=" + schema.name();

    private void run(Path folder, String program, String... arguments) throws IOException, InterruptedException {
        var binaries = schema.strings("SELECT setting FROM pg_config WHERE name = 'BINDIR'");
        var command =
                new ArrayList<>(List.of(Path.of(binaries.getFirst(), program).toString()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private void restore(Path folder) throws IOException, InterruptedException {
        var drop = Files.readString(Path.of("src/test/resources/drop-tables.sql"));
        Files.writeString(folder.resolve("drop-tables.sql"), drop.replace("shop", schema.name()));

        run(folder, "pg_restore", "--clean", "--if-exists", ownSchema, "--file=restore.sql", "shop.dump");
        run(
                folder,
                "psql",
                "--single-transaction",
                "--set=ON_ERROR_STOP=1",
                database,
                "--file=drop-tables.sql",
                "--file=restore.sql");
    }

    private void project(boolean migrates) {
        try (var system = ActorSystem.builder()
                .journal(schema.journal().migrate(migrates))
                .build()) {
            system.projections().start(new SalesInSqlProjector(new SalesInSql(schema)));
            assertThat(system.projections().await("sales.sql", Duration.ofMinutes(1)))
                    .isTrue();
        }
    }

    /** A journal that may run DDL doesn't depend on the guide's script. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProjectionThatIsNewerThanTheDumpIsRebuilt(boolean migrates, @TempDir Path folder) throws Exception {
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
        }
        run(folder, "pg_dump", database, "--format=custom", "--file=shop.dump", ownSchema);
        project(migrates);
        if (migrates) {
            run(folder, "pg_restore", "--clean", "--if-exists", ownSchema, database, "shop.dump");
        } else {
            restore(folder);
        }
        project(migrates);
        assertThat(schema.strings("SELECT serial FROM sale ORDER BY 1")).containsExactly("1", "2", "3");
    }

    @Test
    void aDumpThatPredatesTheViewsAndTheLogReplacesThem(@TempDir Path folder) throws Exception {
        try (var system = schema.start()) {
            ItemRef.of(system, "kept").ask(new Item.Put(Item.Row.of("Rome", 1)));
        }
        run(
                folder,
                "pg_dump",
                database,
                "--format=custom",
                "--file=shop.dump",
                ownSchema,
                "--exclude-table=*.casty_(rows*|view*|event*|projection|retention)");
        try (var system = schema.start()) {
            ItemRef.of(system, "undone").ask(new Item.Put(Item.Row.of("Oslo", 2)));
            TillRef.of(system, 1).ask(new Till.Sell(3));
        }
        restore(folder);

        try (var system = schema.start()) {
            var page = await().ignoreException(ViewNotReadyException.class)
                    .until(() -> ItemRef.view(system).page(9), _ -> true);
            assertThat(page.items()).map(each -> each.key()).containsExactly("kept");
            assertThat(TillRef.of(system, 1).history().page(9).items()).isEmpty();
        }
    }
}
