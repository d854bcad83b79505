package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.spring.database.JournalDataSource;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The journal in the database of the application's connection pool. */
@Slow
class PostgresTest {
    private static PostgresServer server;

    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class, PostgresAutoConfiguration.class))
            .withBean(HikariDataSource.class, PostgresTest::poolOfOne)
            .withPropertyValues("casty.postgres.enabled=true");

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

    private static HikariDataSource poolOfOne() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(server.url());
        pool.setMaximumPoolSize(1);
        pool.setConnectionInitSql("CREATE SCHEMA IF NOT EXISTS shop; SET search_path = shop");
        return pool;
    }

    @Test
    void theJournalUsesTheSettingsOfThePoolButNoneOfItsConnections() {
        contexts.run(context -> {
            assertThat(context).hasSingleBean(ActorSystem.class);
            try (var connection = context.getBean(HikariDataSource.class).getConnection();
                    var statement = connection.createStatement();
                    var holders = statement.executeQuery("SELECT FROM shop.casty_writer WHERE holder IS NOT NULL")) {
                assertThat(holders.next()).isTrue();
            }
        });
    }

    @Test
    void theJournalsPoolFollowsThePasswordAndLeavesTheApplicationsPropertiesAlone() throws SQLException {
        try (var pool = poolOfOne();
                var owner = new JournalDataSource()) {
            var copy = (HikariDataSource) owner.derivedFrom(pool);

            pool.getHikariConfigMXBean().setPassword("rotated");

            assertThat(copy.getCredentials().getPassword()).isEqualTo("rotated");
            try (var connection = copy.getConnection()) {
                assertThat(connection.getClientInfo("ApplicationName")).isEqualTo("casty");
            }
            assertThat(pool.getDataSourceProperties()).isEmpty();
        }
    }

    @Test
    void theBoundOnConnectionsReachesTheJournalAndItsPool() {
        contexts.withPropertyValues("casty.strict=true", "casty.postgres.max-connections=9")
                .run(context -> assertThat(context.getBean(JournalDataSource.class))
                        .extracting("copy.maximumPoolSize")
                        .isEqualTo(9));
        contexts.withPropertyValues(
                        "casty.postgres.max-connections=3", "casty.cluster.enabled=true", "casty.cluster.port=0")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("maxConnections must be at least"));
        contexts.withPropertyValues("casty.postgres.max-connections=0")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("casty.postgres.max-connections", "must be from 3"));
    }

    @Test
    void aRandomSchemaGivesEachContextActorsOfItsOwn() {
        for (int i = 0; i < 2; i++) {
            contexts.withInitializer(context -> RandomValuePropertySource.addToEnvironment(context.getEnvironment()))
                    .withPropertyValues("casty.postgres.schema=test_${random.value}")
                    .run(context -> assertThat(context.getBean(ActorSystem.class)
                                    .actor("counter", CounterRef.spec())
                                    .ask(new Counter.Add(1), Duration.ofMinutes(1)))
                            .isOne());
        }
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(server.url());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void aPoolThatLeadsToAnotherDatabaseMakesTheSystemUnreadyUntilItLeadsBack() throws SQLException {
        execute("CREATE DATABASE staging");
        var route = new DriverManagerDataSource(server.url());
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class, PostgresAutoConfiguration.class))
                .withBean(HikariDataSource.class, () -> {
                    var pool = new HikariDataSource();
                    pool.setDataSource(route);
                    pool.setAutoCommit(false);
                    return pool;
                })
                .withPropertyValues("casty.postgres.enabled=true", "casty.postgres.schema=routed")
                .run(context -> {
                    var system = context.getBean(ActorSystem.class);

                    route.setUrl(server.url().replaceFirst("/[^/?]*\\?", "/staging?"));
                    execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                            + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()");
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> system.health().reasons().toString().contains("this process was started on"));
                    assertThat(system.health().ready()).isFalse();

                    route.setUrl(server.url());
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> system.health().ready());
                });
    }

    /** Creates tables of version 2. */
    private static void createOldTables(String schema) throws SQLException {
        execute("CREATE SCHEMA " + schema + "; SET search_path = " + schema + ";"
                + shipped("casty-postgres/V0.1__casty_actors.sql") + shipped("casty-postgres/V0.2__casty_states.sql")
                + shipped("casty-events/R__casty_events.sql"));
    }

    private static String shipped(String file) {
        try (var script = PostgresJournal.class.getResourceAsStream("/db/" + file)) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean areUpgraded(String schema) throws SQLException {
        try (var connection = DriverManager.getConnection(server.url());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT FROM " + schema + ".casty_version WHERE version = 4")) {
            return rows.next();
        }
    }

    @Test
    void olderTablesAreUpgradedAtStartup() throws SQLException {
        createOldTables("old");

        contexts.withPropertyValues("casty.postgres.schema=old")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(areUpgraded("old")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"asked, upgrade-tables=true", "asked_3, upgrade-tables-to=3", "asked_4, upgrade-tables-to=4"})
    void withoutAutomaticMigrationOlderTablesAreUpgradedOnlyOnRequest(String schema, String request)
            throws SQLException {
        createOldTables(schema);
        var application =
                contexts.withPropertyValues("casty.postgres.schema=" + schema, "casty.postgres.migrate=false");

        application.run(
                context -> assertThat(context).getFailure().hasStackTraceContaining("casty-journal upgrade-tables"));
        assertThat(areUpgraded(schema)).isFalse();

        application
                .withPropertyValues("casty.postgres." + request)
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(areUpgraded(schema)).isTrue();
    }

    @Test
    void theApplicationDoesNotStartIfTheUpgradeIsRefused() throws SQLException {
        createOldTables("managed");
        execute("CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA managed TO app;"
                + " GRANT ALL ON ALL TABLES IN SCHEMA managed TO app");

        contexts.withPropertyValues(
                        "casty.postgres.url=" + server.url().replaceFirst("user=[^&]*", "user=app"),
                        "casty.postgres.schema=managed")
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("casty-journal upgrade-tables"));

        assertThat(areUpgraded("managed")).isFalse();
    }

    @Test
    void automaticMigrationCanBeTurnedOff() {
        contexts.withPropertyValues("casty.postgres.schema=empty", "casty.postgres.migrate=false")
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("Automatic migration is turned off"));
    }
}
