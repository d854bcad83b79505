package dev.casty.postgres.budget;

import dev.casty.postgres.budget.ConnectionQuota.Permit;
import dev.casty.postgres.budget.ConnectionShares.Needs;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The quotas of one open journal. Thread-safe.
 *
 * <p>The permanent connections for commits, loads and leases are subtracted from the bound and take no permit, so they
 * never wait for other work, even when they reconnect.
 */
public final class ConnectionBudget {
    /** The value of {@code maxConnections} if it isn't set. */
    public static final int UNBOUNDED = 0;

    private final int max;
    private final Needs needs;
    private final int readers;
    private final int poolSize;
    private final ConnectionQuota queries;
    private final ConnectionQuota upkeep;
    private final ConnectionQuota projections;

    /** The connections that queries can give up for outboxes. */
    private final Semaphore spare;

    /** @throws IllegalArgumentException if {@code max} is below the program's minimum */
    public ConnectionBudget(int max, Needs needs, int maxReaders, Duration timeout) {
        this.max = max;
        this.needs = needs;
        if (max == UNBOUNDED) {
            readers = maxReaders;
            poolSize = maxReaders;
            queries = ConnectionQuota.unbounded();
            upkeep = queries;
            projections = queries;
            spare = new Semaphore(Integer.MAX_VALUE);
        } else {
            var shares = ConnectionShares.divide(max, needs, maxReaders);
            readers = 1 + shares.extraReaders();
            poolSize = Math.clamp(shares.queries(), 1, maxReaders);
            queries = ConnectionQuota.of(shares.queries() + shares.upkeep(), "queries", timeout);
            upkeep = queries.part(shares.upkeep(), "background work");
            projections = ConnectionQuota.of(shares.projections(), "projections", timeout);
            spare = new Semaphore(shares.queries() - needs.queries());
        }
    }

    public boolean isBounded() {
        return max != UNBOUNDED;
    }

    /** Returns the maximum number of connections that load states, including the permanent one. */
    public int readers() {
        return readers;
    }

    /** Returns the maximum number of concurrent queries. */
    public int poolSize() {
        return poolSize;
    }

    /** Returns the quota of queries, and of other short work that needs no further connection. */
    public ConnectionQuota queries() {
        return queries;
    }

    /** Returns the quota of backfills and repairs, which may take hours. */
    public ConnectionQuota upkeep() {
        return upkeep;
    }

    public ConnectionQuota projections() {
        return projections;
    }

    /**
     * Reserves the permanent connection of an outbox. Waits at most for a running query.
     *
     * @throws IllegalArgumentException if the bound leaves none
     */
    public Permit reserveForOutbox() throws SQLException {
        if (!spare.tryAcquire()) {
            throw new IllegalArgumentException(
                    max == needs.minimum()
                            ? "maxConnections must be at least " + (max + 1)
                                    + " for this program and its outbox, but was " + max
                            : "maxConnections is " + max + ", which leaves no connection for another outbox. Start"
                                    + " only one outbox for each journal");
        }
        try {
            var permit = queries.acquire();
            var isHeld = new AtomicBoolean(true);
            return () -> {
                if (isHeld.getAndSet(false)) {
                    permit.release();
                    spare.release();
                }
            };
        } catch (SQLException | RuntimeException | Error e) {
            spare.release();
            throw e;
        }
    }
}
