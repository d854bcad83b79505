package dev.casty.tests.faults.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.fixtures.Released;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a cluster on PostgreSQL from a release without table version 3 to that version, under load. The histories of
 * all clients must be linearizable, so no acknowledged change is lost and no stale state is served.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class TableRolloutTest {
    private static final int NODES = 3;
    private static final int LAST = NODES - 1;

    /** How long each mix of versions serves clients. */
    private static final Duration MIXED = Duration.ofSeconds(2);

    /** Long enough for a failover, and short enough that the books in use outlast it. */
    private static final Duration PAUSED = Duration.ofSeconds(8);

    /** On loopback addresses, where the processes can reach the database. */
    private final Faults faults = new Faults(1, NODES, Pace.LAN, Set.of(), Duration.ZERO, true);

    @Test
    void historiesAreLinearizableAcrossAnUpgradeARollbackAndTheSwitchOfTheTables(@TempDir Path classes)
            throws IOException, InterruptedException {
        var released = ReleasedProgram.compile(Released.jars("5c442b65"), classes);
        try (var server = PostgresServer.start()) {
            Faults.Factory<ReplicaRun> factory = (lab, logs, nodes, pace) -> new ReplicaRun(lab, logs, nodes, pace)
                    .database(server.url())
                    .version(released);
            faults.play(factory, (lab, run) -> rollOut(run, released, server.url()));
        }
    }

    private static void rollOut(ReplicaRun run, String released, String url) {
        var current = System.getProperty("java.class.path");
        System.out.println("upgraded: " + run.version(current).rollingRestart(MIXED));
        System.out.println("rolled back: " + run.version(released).rollingRestart(MIXED));
        System.out.println("upgraded all but one: " + run.version(current).rollingRestart(MIXED, LAST));

        var journal = PostgresJournal.at(url);
        assertThatThrownBy(journal::upgradeTables)
                .hasMessageContaining("can't be upgraded while an earlier release of Casty uses it");
        System.out.println("switched: " + run.shutOutWhilePaused(LAST, journal::upgradeTables, PAUSED));

        assertThat(countBooksWithATail(url)).isPositive();
    }

    private static long countBooksWithATail(String url) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT count(tail) FROM casty_actor WHERE key LIKE '%/book-%'")) {
            rows.next();
            return rows.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
