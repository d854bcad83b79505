package dev.casty.postgres.budget;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The number of connections that one kind of work may have. Callers get permits in the order of their arrival.
 * Thread-safe.
 *
 * <p>An idle connection holds no permit. The bound still includes it, because a pool opens a connection only if it has
 * no idle one, and any other caller first closes the pool's idle connections.
 */
public final class ConnectionQuota {
    /** Null if there is no bound. */
    private final @Nullable Semaphore permits;

    private final @Nullable ConnectionQuota parent;
    private final String work;
    private final Duration timeout;
    private volatile Runnable closeIdle = () -> {};

    /** The right to use one connection. */
    public interface Permit {
        /** Does nothing after the first call. */
        void release();
    }

    private ConnectionQuota(
            @Nullable Semaphore permits, @Nullable ConnectionQuota parent, String work, Duration timeout) {
        this.permits = permits;
        this.parent = parent;
        this.work = work;
        this.timeout = timeout;
    }

    static ConnectionQuota unbounded() {
        return new ConnectionQuota(null, null, "", Duration.ZERO);
    }

    /** {@code work} names the users of the quota in the error message. */
    static ConnectionQuota of(int size, String work, Duration timeout) {
        return new ConnectionQuota(new Semaphore(size, true), null, work, timeout);
    }

    /** Returns a quota for work that may have only some of this quota's connections. */
    ConnectionQuota part(int size, String partWork) {
        return new ConnectionQuota(new Semaphore(size, true), this, partWork, timeout);
    }

    /** Registers the one pool that keeps idle connections within this quota. */
    public void onShortage(Runnable closeIdleConnections) {
        if (permits != null) {
            closeIdle = closeIdleConnections;
        }
    }

    /**
     * Returns a permit for the pool.
     *
     * @throws SQLException if none becomes free within the journal's timeout
     */
    public Permit acquireForPool() throws SQLException {
        if (permits == null) {
            return () -> {};
        }
        await(permits);
        var isHeld = new AtomicBoolean(true);
        return () -> {
            if (isHeld.getAndSet(false)) {
                permits.release();
            }
        };
    }

    /** Like {@link #acquireForPool}, for a caller that opens a connection of its own. */
    public Permit acquire() throws SQLException {
        var own = acquireForPool();
        try {
            closeIdle.run();
            if (parent == null) {
                return own;
            }
            var inherited = parent.acquire();
            return () -> {
                inherited.release();
                own.release();
            };
        } catch (SQLException | RuntimeException | Error e) {
            own.release();
            throw e;
        }
    }

    private void await(Semaphore free) throws SQLException {
        try {
            if (!free.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new SQLException(
                        "all connections that maxConnections leaves for " + work + " have been busy for "
                                + timeout.toMillis() + " ms. Raise it if this repeats",
                        "08001");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for a connection", "08001", e);
        }
    }
}
