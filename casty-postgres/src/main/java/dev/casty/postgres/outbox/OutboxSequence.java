package dev.casty.postgres.outbox;

import dev.casty.Health;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.IdentitySequence;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sequence that orders the outbox ahead of its rows. If that fails, the outbox warns and continues, because relaying
 * the old rows is what ends the problem. Thread-safe.
 */
public final class OutboxSequence {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxPoller.class);
    private static final long RECHECK_NANOS = Duration.ofMinutes(1).toNanos();

    private static final IdentitySequence SEQUENCE = new IdentitySequence(
            "outbox",
            "position",
            "(SELECT coalesce(max(position), 0) FROM {outbox})",
            "(receiver, receiver_type, message_type, signature, payload) VALUES ('', '', '', '', '')");

    private volatile @Nullable Instant behindSince;
    private volatile long checkedNanos = System.nanoTime();

    /** Checks the database of a new connection. */
    public void reconcile(DatabaseConnection connection) throws SQLException {
        checkedNanos = System.nanoTime();
        var problem = SEQUENCE.reconcile(connection, true, IdentitySequence.Damage.NONE);
        if (problem.isEmpty()) {
            behindSince = null;
        } else if (behindSince == null) {
            behindSince = Instant.now();
            LOG.warn("New outbox messages may overtake older ones or be refused, because {}", problem.get());
        }
    }

    /** Repeats a check that has failed, at most once a minute. */
    void recheck(DatabaseConnection connection) throws SQLException {
        if (behindSince != null && System.nanoTime() - checkedNanos >= RECHECK_NANOS) {
            reconcile(connection);
        }
    }

    List<Health.Reason> health() {
        var since = behindSince;
        return since == null
                ? List.of()
                : List.of(Health.Reason.warning(
                        "the outbox has a sequence that is behind its rows; the log has the remedy", since));
    }
}
