package dev.casty.postgres.readmodel;

import dev.casty.postgres.budget.ConnectionQuota;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.IdleConnections;
import dev.casty.postgres.database.Poolers;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.sql.SQLException;

/** The transactions of a projection that brings none of its own. A busy projection keeps its connections open. */
final class OwnTransactions implements ProjectionTransactions, AutoCloseable {
    /** Long enough for a rebuild to empty a large table, and yet an end to a connection that has gone silent. */
    private static final int NETWORK_TIMEOUT_MILLIS = 600_000;

    private final Connector source;
    private final ConnectionQuota quota;
    private final IdleConnections<Connection> idle;
    private final Runnable onClose;

    OwnTransactions(Connector source, ConnectionQuota quota, IdleConnections<Connection> idle, Runnable onClose) {
        this.source = source;
        this.quota = quota;
        this.idle = idle;
        this.onClose = onClose;
    }

    static IdleConnections<Connection> idleConnections() {
        return new IdleConnections<>(OwnTransactions::release, System::nanoTime);
    }

    @Override
    public void run(Work work) throws Exception {
        var permit = quota.acquireForPool();
        try {
            commit(work);
        } finally {
            permit.release();
        }
    }

    /** After any failure the connection is closed, because a handler may have left it in any state. */
    private void commit(Work work) throws Exception {
        var reused = idle.take();
        var connection = reused == null ? source.borrow() : reused;
        try {
            if (reused == null) {
                prepare(connection);
            }
            work.run(connection);
            connection.commit();
        } catch (Exception | Error e) {
            release(connection);
            throw e;
        }
        idle.add(connection);
    }

    /**
     * The driver will begin each transaction as read-only, and {@link ProjectionSession} makes only its own writable. A handler
     * that ends that transaction therefore can't write in another.
     */
    private static void prepare(Connection connection) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        // Ends a transaction that a pool's initialization has left open.
        connection.setAutoCommit(true);
        connection.setAutoCommit(false);
        var driver = Poolers.driverOf(connection);
        if (driver != null) {
            connection.setReadOnly(true);
            if (!driver.equals(Poolers.driverOf(connection))) {
                // A wrapper has switched to a replica.
                connection.setReadOnly(false);
            }
        }
    }

    private static void release(Connection connection) {
        try (connection) {
            connection.setAutoCommit(false);
            connection.rollback();
            connection.setReadOnly(false);
        } catch (SQLException broken) {
            // The server ends the session.
        }
    }

    @Override
    public boolean endEvent() {
        return true;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
