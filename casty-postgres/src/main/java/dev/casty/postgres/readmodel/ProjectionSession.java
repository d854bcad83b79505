package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Casty's statements within one transaction of a projection, on a connection that the application may own. */
final class ProjectionSession {
    /**
     * The log must be read with a new snapshot for each statement. The timeout frees the lock of a paused process. PostgreSQL
     * evaluates a held cursor at the commit, so this one makes any commit fail until it is closed.
     */
    private static final String BEGIN = """
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        SET LOCAL idle_in_transaction_session_timeout = '30s';
        DECLARE casty_projection CURSOR WITH HOLD FOR
            SELECT ('a projection must not commit its own transaction' || left(random()::text, 0))::integer
        """;

    private final Connection connection;
    private final Tables tables;

    /** Begins to use a transaction, and checks that it is in the journal's database. */
    ProjectionSession(Connection connection, Tables tables, DatabaseCheck database, String projection)
            throws SQLException {
        this.connection = connection;
        this.tables = tables;
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("the projection " + projection
                    + " needs a transaction, but its connection is in auto-commit mode. Use a transaction"
                    + " manager for the journal's data source");
        }
        execute(BEGIN);
        if (!query("SELECT " + DatabaseCheck.SERVER, row -> row.getString(1))
                .getFirst()
                .equals(database.lastAccepted())) {
            database.require(connection, () -> "the projection " + projection + " must run");
        }
    }

    /** Allows the commit. It fails if a handler has ended the transaction, or has swallowed an error that aborted it. */
    void end() throws SQLException {
        execute("CLOSE casty_projection");
    }

    private void execute(String script) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    /** Runs a statement, and returns its rows if it has any. */
    <T> List<T> query(String sql, DatabaseConnection.RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(tables.expand(sql))) {
            for (int at = 0; at < parameters.length; at++) {
                statement.setObject(at + 1, parameters[at]);
            }
            var rows = new ArrayList<T>();
            if (statement.execute()) {
                try (var result = statement.getResultSet()) {
                    while (result.next()) {
                        rows.add(mapper.map(result));
                    }
                }
            }
            return rows;
        }
    }

    void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }
}
