package dev.casty.postgres.database;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/**
 * The location of a journal's tables.
 *
 * @param source the source of connections
 * @param tables the table names as configured, possibly without a schema
 * @param timeout the deadline for one round trip
 */
public record Database(DataSource source, Tables tables, Duration timeout) {
    /** Opens a single connection, for work that doesn't reconnect. */
    public DatabaseConnection connect(Purpose purpose, Connector.Step migration) throws SQLException {
        return new Connector(this, purpose).connect(migration);
    }

    /** Returns the table names for use in messages. */
    public String describe() {
        return tables.describe();
    }
}
