package dev.casty.depth;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import javax.sql.DataSource;

/** A data source without a pool that records the greatest number of its connections that were open at once. */
public final class CountingDataSource implements DataSource {
    private final String url;
    private final List<Connection> connections = new ArrayList<>();
    private int peak;

    public CountingDataSource(String url) {
        this.url = url;
    }

    @Override
    public Connection getConnection() throws SQLException {
        var connection = DriverManager.getConnection(url);
        synchronized (this) {
            connections.add(connection);
            int open = open();
            if (open > peak) {
                peak = Math.max(peak, openWithoutAborted());
            }
        }
        return connection;
    }

    /** The journal aborts a broken connection on another thread, and doesn't wait for that before it reconnects. */
    private int openWithoutAborted() throws SQLException {
        for (var thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("casty-postgres-abort")) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new SQLException(e);
                }
            }
        }
        return open();
    }

    public synchronized int open() throws SQLException {
        for (var each : List.copyOf(connections)) {
            if (each.isClosed()) {
                connections.remove(each);
            }
        }
        return connections.size();
    }

    /** Returns the peak, and starts a new measurement. */
    public synchronized int takePeak() throws SQLException {
        int last = peak;
        peak = open();
        return last;
    }

    public synchronized int peak() {
        return peak;
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
