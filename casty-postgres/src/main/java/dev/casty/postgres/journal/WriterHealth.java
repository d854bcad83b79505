package dev.casty.postgres.journal;

import dev.casty.journal.Obstacle;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the problem, if any, that keeps the journal from writing. Updated by the writer thread, read by any thread.
 */
final class WriterHealth {
    private static final Logger LOG = LoggerFactory.getLogger(WriterHealth.class);

    private static final long IDLE = Long.MIN_VALUE;
    private static final int MAX_LOGGED = 10;

    private final String tables;
    private final Duration timeout;
    /** The distinct errors that have been logged during the current outage. */
    private final Set<String> logged = new HashSet<>();

    private volatile @Nullable Obstacle obstacle;
    private volatile long busySince = IDLE;

    WriterHealth(String tables, Duration timeout) {
        this.tables = tables;
        this.timeout = timeout;
    }

    /** Returns the sentence that follows the description of an error, and tells an operator whether to act. */
    static String outlook(SQLException error) {
        return SqlErrorKind.healsByWaiting(error)
                ? ". Durable actors wait, and resume when the database is available"
                : ". This doesn't pass by itself: durable actors fail until it is corrected";
    }

    /** Reports a problem that may pass. During an outage, the latest error replaces the earlier ones. */
    void reportProblem(String text) {
        var current = obstacle;
        if (current != null && current.lasting()) {
            return;
        } else if (current == null) {
            logged.clear();
        }
        if (logged.size() < MAX_LOGGED && logged.add(text)) {
            LOG.warn("{}", text);
        }
        obstacle = new Obstacle(text, current == null ? Instant.now() : current.since(), false);
    }

    /** Reports that the journal will never write again. */
    void reportFatal(String text) {
        LOG.error("{}", text);
        obstacle = new Obstacle(text, Instant.now(), true);
    }

    /** Reports a successful commit. */
    void recovered() {
        var current = obstacle;
        if (current != null && !current.lasting()) {
            LOG.info("The journal {} is writing again", tables);
            obstacle = null;
        }
    }

    /** Marks the beginning of a batch. A stalled thread can't report itself, so {@link #obstacle} checks the time. */
    void busy() {
        busySince = System.nanoTime();
    }

    void idle() {
        busySince = IDLE;
    }

    Optional<Obstacle> obstacle() {
        var current = obstacle;
        long since = busySince;
        long busyNanos = since == IDLE ? 0 : System.nanoTime() - since;
        if (current != null || busyNanos <= timeout.toNanos()) {
            return Optional.ofNullable(current);
        }
        return Optional.of(new Obstacle(
                "the writer of the journal " + tables + " has been stalled on one batch for more than "
                        + timeout.toMillis() + " ms. Durable actors are waiting for it",
                Instant.now().minusNanos(busyNanos),
                false));
    }
}
