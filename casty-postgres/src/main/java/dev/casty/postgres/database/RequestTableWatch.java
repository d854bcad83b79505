package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Whether the tables of a {@link Connector} have a table of requests. Thread-safe.
 *
 * <p>Overlooking the table would let a request run twice, so any connection that sees it turns this on. The restore of
 * an older dump removes the table, but only the journal's writer may conclude that, because any other connection might
 * lead to a copy.
 */
public final class RequestTableWatch {
    /** The number of times that the table was seen, negated if it has since been removed. */
    private final AtomicLong sightings = new AtomicLong();

    public boolean exists() {
        return sightings.get() > 0;
    }

    void saw(TableFormat format) {
        if (format.hasRequests()) {
            sightings.updateAndGet(count -> Math.abs(count) + 1);
        }
    }

    /** Checks on the writer's connection whether the table is gone. A sighting during the check takes precedence. */
    public void recheck(DatabaseConnection writer) throws SQLException {
        long before = sightings.get();
        if (before > 0 && !TableFormat.hasRequestTable(writer)) {
            sightings.compareAndSet(before, -before);
        }
    }
}
