package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Migrator;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.TableFormat;
import dev.casty.postgres.journal.lease.WriterLease;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches existing tables to a later {@link TableFormat}, while processes of this release keep running.
 *
 * <p>Refusing to do so while an earlier release is running only protects that process's availability. The data is
 * protected by the new format itself, in which all reads and writes of an earlier release fail.
 */
public final class TableUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(TableUpgrade.class);

    private TableUpgrade() {}

    /**
     * Returns false if the tables have the format or a later one, or don't exist.
     *
     * @param lease how long a process of an earlier release must be silent to count as stopped
     */
    public static boolean run(Database database, TableFormat format, Duration lease) {
        try (var connection = database.connect(Purposes.UPGRADE, Connector.Step.NONE)) {
            return connection.withTimeoutOfAtLeast(Connector.MIGRATION_TIMEOUT, () -> run(connection, format, lease));
        } catch (SQLException e) {
            throw new JournalException(
                    "the upgrade of the tables " + database.describe() + " failed: " + SqlErrorKind.describe(e)
                            + ". A retry is safe",
                    e);
        }
    }

    private static boolean run(DatabaseConnection connection, TableFormat format, Duration lease) throws SQLException {
        var migrator = new Migrator(connection);
        if (migrator.version() == 0 || connection.format().version() >= format.version()) {
            return false;
        }
        WriterLease.evictEarlierReleases(connection, format, lease);
        boolean isUpgraded = migrator.upgrade(format);
        if (isUpgraded) {
            LOG.info(
                    "The tables {} were upgraded to version {}",
                    connection.tables().describe(),
                    format.version());
        }
        return isUpgraded;
    }
}
