package dev.casty.benchmarks.subject;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;

/** The database connections of a hand-written service, which callers get in the order of their arrival. */
public final class ConnectionPool implements AutoCloseable {
    private static final int CONNECTIONS = 16;

    private final HikariDataSource pool = new HikariDataSource();
    /** HikariCP alone lets a caller take back the connection that it has just returned, which starves the others. */
    private final Semaphore permits = new Semaphore(CONNECTIONS, true);

    /** Statements that produce a number. */
    public interface Statements {
        long run(Connection connection) throws SQLException;
    }

    public ConnectionPool(String url) {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(CONNECTIONS);
        pool.setConnectionTimeout(Deployment.TIMEOUT.toMillis());
    }

    /** Runs statements on a borrowed connection, and rolls back a transaction that they leave open. */
    public long call(Statements statements) throws SQLException {
        permits.acquireUninterruptibly();
        try (var connection = pool.getConnection()) {
            return statements.run(connection);
        } finally {
            permits.release();
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
