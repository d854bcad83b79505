package dev.casty.tests.shared;

import static org.awaitility.Awaitility.await;

import dev.casty.journal.SharedJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.net.URI;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;

/** A PostgreSQL primary and its streaming standby, which swap roles at each failover. */
final class ReplicatedDatabase implements AutoCloseable {
    private PostgresServer primary;
    private PostgresServer standby;

    ReplicatedDatabase(String... settings) {
        primary = PostgresServer.start(settings);
        standby = primary.startStandby();
    }

    /** Uses reflection because casty-postgres is on the class path only in builds that run the slow tests. */
    SharedJournal journal() throws ReflectiveOperationException {
        var url = "jdbc:postgresql://" + hostOf(primary) + "," + hostOf(standby)
                + "/postgres?user=casty&targetServerType=primary";
        var factory = Class.forName("dev.casty.postgres.PostgresJournal").getMethod("at", String.class);
        return (SharedJournal) factory.invoke(null, url);
    }

    private static String hostOf(PostgresServer server) {
        return URI.create(server.url().substring("jdbc:".length())).getAuthority();
    }

    /** Returns once the standby no longer receives the primary's commits. */
    void interruptReplication() throws SQLException {
        try (var connection = DriverManager.getConnection(standby.url());
                var statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET primary_conninfo = ''");
            statement.execute("SELECT pg_reload_conf()");
            var receiving = "SELECT 1 FROM pg_stat_wal_receiver UNION SELECT 1 WHERE"
                    + " current_setting('primary_conninfo') <> ''";
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> !statement.executeQuery(receiving).next());
        }
    }

    /** Kills the primary, promotes the standby, and rebuilds the former primary as its standby. */
    void failOver() {
        var failed = primary;
        failed.kill();
        standby.promote();
        primary = standby;
        standby = failed;
        standby.follow(primary);
    }

    @Override
    public void close() {
        standby.close();
        primary.close();
    }
}
