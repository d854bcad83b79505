package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Flyway creates and upgrades Casty's tables from either location in the jar, and keeps the application's history. */
@Slow
class FlywayTest {
    private static final String TABLES = "classpath:db/casty-tables";
    private static final String VERSIONED = "classpath:db/casty-postgres";

    /** The file that leads to each table version. */
    private static final List<String> FILES = List.of(
            "casty-postgres/V0.1__casty_actors.sql",
            "casty-postgres/V0.2__casty_states.sql",
            "casty-upgrade/casty_version_3.sql",
            "casty-version-4/casty_version_4.sql");

    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static PostgresServer server;

    @TempDir
    Path migrations;

    private final String schema = "shop_" + SCHEMAS.incrementAndGet();
    private final JdbcTemplate sql =
            new JdbcTemplate(new DriverManagerDataSource(server.url() + "&currentSchema=" + schema));

    @BeforeAll
    static void start() {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private FluentConfiguration flyway(String... locations) {
        var all = Stream.concat(Stream.of(locations), Stream.of("filesystem:" + migrations));
        return Flyway.configure()
                .dataSource(server.url(), "casty", "")
                .schemas(schema)
                .locations(all.toArray(String[]::new));
    }

    private static String shipped(int version) throws IOException {
        return new ClassPathResource("db/" + FILES.get(version - 1)).getContentAsString(StandardCharsets.UTF_8);
    }

    /** Adds the files for these table versions to the application's own migrations. */
    private void copyFiles(int from, int to) throws IOException {
        for (int version = from; version <= to; version++) {
            Files.writeString(migrations.resolve("V" + version + "__casty.sql"), shipped(version));
        }
    }

    private void storeState() {
        sql.execute("INSERT INTO casty_actor (key, sequence, changed_at) VALUES ('/a', 1, now());"
                + " INSERT INTO casty_entry VALUES ('/a', 1, 0, 1, true, 1, 'stored')");
    }

    private List<String> history() {
        return sql.queryForList("SELECT t::text FROM flyway_schema_history t ORDER BY installed_rank", String.class);
    }

    private int version() {
        return sql.queryForList("SELECT max(version) FROM casty_version", Integer.class)
                .getFirst();
    }

    private void assertThatStateIsIntact() {
        assertThat(version()).isEqualTo(4);
        var journal = PostgresJournal.at(server.url()).schema(schema).migrate(false);
        sql.execute(journal.script(1) + journal.readModelScript());
        try (var open = journal.open()) {
            assertThat(open.read("/a").entries())
                    .singleElement()
                    .satisfies(each -> assertThat(each.payload()).asString().isEqualTo("stored"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TABLES, VERSIONED})
    void aNewDatabaseGetsVersion4(String location) {
        flyway(location).load().migrate();

        storeState();
        assertThatStateIsIntact();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void theCallbackUpgradesTablesOfEachVersion(int version) throws IOException {
        copyFiles(1, version);
        flyway().load().migrate();
        storeState();
        var history = history();
        assertThat(version()).isEqualTo(version);

        flyway(TABLES).load().migrate();

        assertThat(history()).isEqualTo(history);
        assertThatStateIsIntact();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aHistoryWithTheVersionedFilesIsUpgradedAndStaysValid(int version) throws IOException {
        copyFiles(3, version);
        Files.writeString(migrations.resolve("V7__orders.sql"), "CREATE TABLE orders (id integer)");
        flyway(VERSIONED).skipDefaultCallbacks(true).load().migrate();
        storeState();
        var history = history();
        assertThat(version()).isEqualTo(version);

        flyway(VERSIONED).load().migrate();

        assertThat(history()).isEqualTo(history);
        assertThatStateIsIntact();
    }

    /** The file for version 3 is not idempotent, so the callback must not run before it. */
    @Test
    void aHistoryWithItsOwnUpgradeStillFillsANewDatabase() throws IOException {
        copyFiles(3, 3);

        flyway(VERSIONED).load().migrate();

        assertThat(version()).isEqualTo(4);
    }

    @Test
    void severalInstancesCanRunFlywayAtOnce() throws IOException {
        copyFiles(1, 2);
        flyway().load().migrate();
        storeState();

        try (var threads = Executors.newCachedThreadPool()) {
            Stream.generate(() -> CompletableFuture.supplyAsync(flyway(TABLES).load()::migrate, threads))
                    .limit(3)
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThatStateIsIntact();
    }
}
