package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import org.slf4j.LoggerFactory;

/**
 * Remembers that a projection has run, in a way that survives the restore of an older dump.
 *
 * <p>A restore replaces all of Casty's rows, but leaves the objects that the dump lacks, such as a newer projection's tables.
 * The marker is therefore such an object too: an empty composite type, which needs no privileges to be found or dumped. The
 * guide's restore script creates the same types for a journal that may not run DDL.
 */
record ProjectionMarkers(DatabaseConnection connection) {
    boolean exists(String projection) throws SQLException {
        return connection.queryLong("SELECT count(to_regtype(?))", typeOf(projection)) > 0;
    }

    /** Must not run in a transaction, because a failure is tolerated. */
    void add(String projection) throws SQLException {
        if (exists(projection)) {
            return;
        }
        var create = "CREATE TYPE " + typeOf(projection) + " AS ()";
        try {
            connection.inTransaction(() -> connection.update(create));
        } catch (SQLException e) { // another process was faster, or DDL is not allowed
            LoggerFactory.getLogger(ProjectionMarkers.class)
                    .debug("The marker of the projection {} was not created", projection, e);
        }
    }

    /** A hash, because a projection's name may be too long for an identifier. */
    private String typeOf(String projection) throws SQLException {
        return connection.queryOne(
                "SELECT left(encode(sha256(convert_to(?, 'UTF8')), 'hex'), 16)",
                row -> connection.tables().name("ran_" + row.getString(1)),
                projection);
    }
}
