package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.Connector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The transactions of a projection that brings none of its own. Each thread that needs a connection keeps one open. */
final class OwnTransactions implements ProjectionTransactions, AutoCloseable {
    /** Long enough for a rebuild to empty a large table, and yet an end to a connection that has gone silent. */
    private static final int NETWORK_TIMEOUT_MILLIS = 600_000;

    private final Connector source;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean isClosed;

    OwnTransactions(Connector source) {
        this.source = source;
    }

    /** After any failure the connection is closed, because a handler may have left it in any state. */
    @Override
    public void run(Work work) throws Exception {
        var reused = idle.pollFirst();
        var connection = reused == null ? source.borrow() : reused;
        try {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            connection.setAutoCommit(false);
            work.run(connection);
            connection.commit();
        } catch (Exception | Error e) {
            try (connection) {
                connection.rollback();
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        idle.addFirst(connection);
        if (isClosed) {
            close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        for (var each = idle.pollFirst(); each != null; each = idle.pollFirst()) {
            try {
                each.close();
            } catch (SQLException broken) {
                // The server ends the session.
            }
        }
    }
}
