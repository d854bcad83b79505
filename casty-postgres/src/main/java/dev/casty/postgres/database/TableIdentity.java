package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.Optional;

/**
 * Distinguishes a journal's tables from identical ones elsewhere, by the name of their database and the time of their
 * creation. Both survive a failover, an upgrade of the server and the restore of a dump, unlike the server's own ids.
 *
 * @param fingerprint a number that combines both, so that no name has to appear in SQL text
 * @param description both, for messages
 */
record TableIdentity(long fingerprint, String description) {
    private static final String FINGERPRINT =
            "hashtext(current_database()) + (extract(epoch FROM since) * 1000000)::bigint";

    private static final String READ = """
        SELECT %s, 'the database ' || current_database() || ' with tables created at '
            || date_trunc('second', since AT TIME ZONE 'UTC') || ' UTC'
        FROM {version} WHERE version = 1
        """.formatted(FINGERPRINT);

    /** Returns the identity of the connection's tables, or nothing if they don't exist. */
    static Optional<TableIdentity> read(DatabaseConnection connection) throws SQLException {
        if (!new Migrator(connection).exists("version")) {
            return Optional.empty();
        }
        return connection.query(READ, row -> new TableIdentity(row.getLong(1), row.getString(2))).stream()
                .findFirst();
    }

    /** Fails unless the connection leads to these tables. */
    void require(DatabaseConnection connection) throws SQLException {
        var found = read(connection);
        if (found.isEmpty() || found.orElseThrow().fingerprint != fingerprint) {
            throw SqlErrorKind.otherDatabase("a new connection leads to "
                    + found.map(TableIdentity::description).orElse("a database without the tables")
                    + ", but this process was started on " + description
                    + ". Point the URL or data source back there, or restart the process if the move is intended");
        }
    }

    /** Returns an SQL condition that holds only for these tables. */
    String condition() {
        return "EXISTS (SELECT FROM {version} WHERE version = 1 AND " + FINGERPRINT + " = " + fingerprint + ")";
    }
}
