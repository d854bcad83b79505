package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * Checks that an application's connection leads to the journal's database, since an outbox message in another database would never be delivered, and a projection would miss its events. The {@link Connector} can't check it, because the application's user may have no access to the
 * journal's tables. Thread-safe.
 *
 * <p>Each insert compares the database's name and the server's start time. After a restart or a failover, the server's
 * system identifier decides. If that differs too, as after an upgrade, a new connection of the journal decides. It is
 * the last resort because the callers may be holding all connections of the pool.
 */
public final class DatabaseCheck {
    /** An SQL expression that identifies a database until its server restarts. */
    public static final String SERVER =
            "current_database() || '/' || (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint";

    private static final String IDENTIFY =
            "SELECT " + SERVER + ", current_database(), has_function_privilege('pg_control_system()', 'EXECUTE')";

    private static final String SYSTEM_ID = "SELECT system_identifier FROM pg_control_system()";
    private static final long UNKNOWN_SYSTEM = 0;

    private final DatabaseConnection.Work<DatabaseConnection> journal;
    private volatile Identity accepted = new Identity("", "", UNKNOWN_SYSTEM);

    private record Identity(String server, String database, long systemId) {
        boolean matches(Identity other) {
            return server.equals(other.server)
                    || (database.equals(other.database) && systemId == other.systemId && systemId != UNKNOWN_SYSTEM);
        }
    }

    private record Server(String id, String database, boolean revealsSystemId) {
        static Server read(ResultSet row) throws SQLException {
            return new Server(row.getString(1), row.getString(2), row.getBoolean(3));
        }
    }

    /** Runs a query that returns one row. */
    private interface Session {
        <T> T queryOne(String sql, DatabaseConnection.RowMapper<T> mapper) throws SQLException;
    }

    /** {@code journal} opens a new connection of the journal. */
    public DatabaseCheck(DatabaseConnection.Work<DatabaseConnection> journal) {
        this.journal = journal;
    }

    /** Records the database of one of the journal's connections. */
    public void identify(DatabaseConnection connection) throws SQLException {
        accepted = identityOf(connection::queryOne);
    }

    /** Returns the value of {@link #SERVER} that is known to be the journal's database. */
    public String lastAccepted() {
        return accepted.server();
    }

    /**
     * Returns the connection's value of {@link #SERVER}.
     *
     * @param rule returns what must happen in the journal's database, as the beginning of the error message
     * @throws IllegalStateException if the connection leads to another database
     */
    public String require(Connection connection, Supplier<String> rule) throws SQLException {
        var actual = identityOf(new PlainJdbc(connection)::queryUnprepared);
        if (!actual.matches(accepted) && actual.database().equals(accepted.database())) {
            try (var own = journal.run()) {
                identify(own);
            }
        }
        var known = accepted;
        if (!actual.matches(known)) {
            throw new IllegalStateException(rule.get() + " in the journal's database "
                    + known.database() + ", but the connection leads to "
                    + (actual.database().equals(known.database())
                            ? "another server"
                            : "the database " + actual.database())
                    + ". Use one database for the application and the journal");
        }
        accepted = new Identity(actual.server(), known.database(), known.systemId());
        return actual.server();
    }

    private static Identity identityOf(Session session) throws SQLException {
        var server = session.queryOne(IDENTIFY, Server::read);
        long systemId = server.revealsSystemId() ? session.queryOne(SYSTEM_ID, row -> row.getLong(1)) : UNKNOWN_SYSTEM;
        return new Identity(server.id(), server.database(), systemId);
    }
}
