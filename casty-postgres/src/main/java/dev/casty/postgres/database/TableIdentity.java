package dev.casty.postgres.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;

/**
 * Distinguishes a journal's tables from identical ones elsewhere, by the name of their database and the time of their
 * creation. Both survive a failover, an upgrade of the server and the restore of a dump, unlike the server's own ids.
 *
 * @param databaseHash a hash of the name, so that the name doesn't have to appear in SQL text
 * @param description both, for messages
 */
record TableIdentity(int databaseHash, Instant created, String description) {
    private static final String READ = """
        SELECT hashtext(current_database()), since,
            'the database ' || current_database() || ' with tables created at '
                || date_trunc('second', since AT TIME ZONE 'UTC') || ' UTC'
        FROM {version} WHERE version = 1
        """;

    /** Returns the identity of the connection's tables, or nothing if they don't exist. */
    static Optional<TableIdentity> read(DatabaseConnection connection) throws SQLException {
        if (!TableVersion.exists(connection, "version")) {
            return Optional.empty();
        }
        return connection.queryFirst(READ, TableIdentity::of);
    }

    private static TableIdentity of(ResultSet row) throws SQLException {
        var created = row.getObject(2, OffsetDateTime.class).toInstant();
        return new TableIdentity(row.getInt(1), created, row.getString(3));
    }

    private boolean isSameAs(TableIdentity other) {
        return databaseHash == other.databaseHash && created.equals(other.created);
    }

    /** Fails unless the connection leads to these tables. */
    void require(DatabaseConnection connection) throws SQLException {
        var found = read(connection);
        if (found.isEmpty() || !isSameAs(found.orElseThrow())) {
            throw SqlErrorKind.otherDatabase("a new connection leads to "
                    + found.map(TableIdentity::description).orElse("a database without the tables")
                    + ", but this process was started on " + description
                    + ". Point the URL or data source back there, or restart the process if the move is intended");
        }
    }

    /** Returns an SQL condition that holds only for these tables. Every transaction runs it, so it computes little. */
    String condition() {
        return "hashtext(current_database()) = " + databaseHash
                + " AND EXISTS (SELECT FROM {version} WHERE version = 1 AND since = '" + created + "')";
    }
}
