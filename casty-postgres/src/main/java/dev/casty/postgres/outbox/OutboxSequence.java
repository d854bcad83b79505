package dev.casty.postgres.outbox;

import dev.casty.Health;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.IdentitySequence;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sequence that orders the outbox ahead of its rows. If that fails, new messages are refused, but the relay
 * continues, because relaying the old rows is what ends the problem. Thread-safe.
 */
public final class OutboxSequence {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxPoller.class);
    private static final long RECHECK_NANOS = Duration.ofMinutes(1).toNanos();

    private static final IdentitySequence SEQUENCE = new IdentitySequence(
            "outbox",
            "position",
            "(SELECT coalesce(max(position), 0) FROM {outbox})",
            "(receiver, receiver_type, message_type, signature, payload) VALUES ('', '', '', '', '')");

    private volatile String verified = "false";
    private volatile @Nullable Problem problem;
    private volatile long checkedNanos = System.nanoTime();

    private record Problem(String text, Instant since) {}

    /** Checks the database of a new connection, and restricts the connection to it. */
    public void reconcile(DatabaseConnection connection) throws SQLException {
        checkedNanos = System.nanoTime();
        var incarnation = SEQUENCE.pin(connection);
        var found = SEQUENCE.reconcile(connection, true, null);
        if (found.isEmpty()) {
            accept(incarnation);
            return;
        }
        verified = "false";
        if (problem == null) {
            problem = new Problem(found.get(), Instant.now());
            LOG.warn("New outbox messages are refused until the older ones have been relayed, because {}", found.get());
        }
    }

    private void accept(String incarnation) {
        verified = incarnation;
        problem = null;
    }

    /** Returns an SQL condition that holds only in the journal's database, and only if its sequence has been checked. */
    String verified() {
        return verified;
    }

    /**
     * Fails unless the sequence is ahead, or can be advanced, for a transaction in the journal's database. A new connection
     * is the last resort, because the callers may be holding all connections of the pool.
     *
     * @param journal opens a connection, and calls {@link #reconcile}
     */
    void require(Connection transaction, Tables tables, DatabaseConnection.Work<DatabaseConnection> journal)
            throws SQLException {
        if (holds(transaction, verified)) {
            return;
        }
        var incarnation = SEQUENCE.incarnationIfAhead(transaction, tables);
        if (incarnation.isPresent()) {
            accept(incarnation.get());
            return;
        }
        journal.run().close();
        if (!holds(transaction, verified)) {
            var known = problem;
            throw SqlErrorKind.otherDatabase(
                    known == null ? "the journal has moved to another server during the transaction" : known.text());
        }
    }

    static boolean holds(Connection transaction, String condition) throws SQLException {
        try (var statement = transaction.createStatement();
                var rows = statement.executeQuery("SELECT WHERE " + condition)) {
            return rows.next();
        }
    }

    /** Repeats a check that has failed, at most once a minute. */
    void recheck(DatabaseConnection connection) throws SQLException {
        if (problem != null && System.nanoTime() - checkedNanos >= RECHECK_NANOS) {
            reconcile(connection);
        }
    }

    List<Health.Reason> health() {
        var known = problem;
        return known == null
                ? List.of()
                : List.of(Health.Reason.warning(
                        "the outbox has a sequence that is behind its rows; the log has the remedy", known.since()));
    }
}
