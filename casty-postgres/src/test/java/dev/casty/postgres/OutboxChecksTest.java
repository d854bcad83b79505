package dev.casty.postgres;

import static dev.casty.postgres.Wallet.awaitCredits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the outbox's connection checks and its failure reports. The journal's user is not a superuser. */
@Slow
class OutboxChecksTest {
    private static PostgresServer server;

    private final Sql sql = new Sql(server.url(), TestDatabase.schema());
    private final PostgresJournal journal = PostgresJournal.at(server.url().replace("user=casty", "user=shop"))
            .schema(sql.schema())
            .timeout(Eventually.LIMIT);
    private final ActorSystem system = ActorSystem.builder().journal(journal).build();
    private final PostgresOutbox outbox = PostgresOutbox.open(journal, system);
    private final WalletRef ada = WalletRef.of(system, "ada");

    @BeforeAll
    static void startServer() {
        TestDatabase.assumeInstalled();
        server = PostgresServer.start("fsync=off");
        new Sql(server.url(), "public").run("CREATE ROLE shop LOGIN; GRANT CREATE ON DATABASE postgres TO shop");
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void stop() {
        outbox.close();
        system.close();
    }

    private void credit(Sql database, int cents) throws SQLException {
        try (var connection = database.hold("SELECT")) {
            outbox.deliverTo(connection, ada).send(new Wallet.Credit(cents));
            connection.commit();
        }
    }

    private Sql withOutboxTable(String url) {
        var other = new Sql(url, sql.schema());
        other.run("CREATE SCHEMA $; " + PostgresOutbox.script(journal));
        return other;
    }

    private List<String> reasons() {
        return system.health().reasons().stream().map(Health.Reason::text).toList();
    }

    @Test
    void aMessageIsRefusedInAnotherDatabaseOrOnAnotherServerButNotAfterARestart() throws SQLException {
        sql.run("CREATE DATABASE shop");
        var otherDatabase = withOutboxTable(server.url().replace("/postgres?", "/shop?"));
        assertThatThrownBy(() -> credit(otherDatabase, 1)).hasMessageContaining("leads to the database shop");
        try (var other = PostgresServer.start("fsync=off")) {
            var otherServer = withOutboxTable(other.url());
            assertThatThrownBy(() -> credit(otherServer, 2)).hasMessageContaining("leads to another server");
        }

        server.stop();
        server.startAgain();
        credit(sql, 3);

        assertThat(sql.value("SELECT count(*) FROM $.casty_outbox")).isEqualTo("1");
    }

    @Test
    void aUserWhoMayOnlyInsertCanEnqueueAfterARestartEvenWithoutTheSystemIdentifier() throws SQLException {
        sql.run("""
            CREATE ROLE clerk LOGIN; GRANT USAGE ON SCHEMA $ TO clerk; GRANT INSERT ON $.casty_outbox TO clerk;
            REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC
            """);
        server.stop();
        server.startAgain();

        credit(new Sql(server.url().replace("user=casty", "user=clerk"), sql.schema()), 1);

        sql.run("GRANT EXECUTE ON FUNCTION pg_control_system TO PUBLIC");
        assertThat(sql.value("SELECT count(*) FROM $.casty_outbox")).isEqualTo("1");
    }

    @Test
    void anOutboxThatCannotBeReadIsUnknownAndAHealthWarningUntilItRecovers() throws SQLException {
        assertThat(outbox.pendingMessages()).isZero();
        sql.run("REVOKE SELECT ON $.casty_outbox FROM shop");
        assertThatThrownBy(() -> PostgresOutbox.start(journal, system)).hasMessageContaining("GRANT SELECT");
        credit(sql, 1);
        outbox.startRelay();

        Eventually.holds(() -> assertThat(reasons())
                .satisfiesExactly(
                        first -> assertThat(first).contains("the outbox can't be relayed"),
                        second -> assertThat(second).contains("its backlog is unknown")));
        assertThat(system.health().ready()).isTrue();
        assertThat(List.of(outbox.pendingMessages(), outbox.unreadableMessages()))
                .containsOnly(-1L);
        assertThat(outbox.oldestMessageAge()).isGreaterThanOrEqualTo(Duration.ofSeconds(5));

        sql.run("GRANT SELECT ON $.casty_outbox TO shop");

        awaitCredits(ada, 1);
        Eventually.holds(() -> assertThat(outbox.pendingMessages()).isZero());
        assertThat(reasons()).isEmpty();
    }

    @Test
    void aCountThatFailsDoesNotStopTheRelay() throws SQLException {
        sql.run("ALTER TABLE $.casty_outbox RENAME enqueued_at TO renamed"); // only the count reads this column
        credit(sql, 1);
        try (var started = PostgresOutbox.start(journal, system)) {
            awaitCredits(ada, 1);
            assertThat(started.pendingMessages()).isEqualTo(-1);
        }
    }

    @Test
    void oldRowsAreCountedInPagesAndAreAHealthWarningUntilTheOutboxIsClosed() {
        sql.run("""
            INSERT INTO $.casty_outbox
                (receiver, receiver_type, message_type, signature, payload, enqueued_at, retry_at)
            SELECT 'wallet-ada', '', '', '', '', now() - n * interval '1 second', 'infinity'
            FROM generate_series(1, 1000) n
            """);
        outbox.startRelay();

        Eventually.holds(() -> assertThat(reasons())
                .containsExactly("warning: the outbox has waiting messages: 1000, the oldest for over a minute"));
        assertThat(outbox.oldestMessageAge()).isGreaterThanOrEqualTo(Duration.ofSeconds(1000));

        outbox.close();
        assertThat(reasons()).isEmpty();
    }
}
