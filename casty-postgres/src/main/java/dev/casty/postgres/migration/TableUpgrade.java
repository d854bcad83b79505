package dev.casty.postgres.migration;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.LongTransactions;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.SchemaLock;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.TableVersion;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.lease.CompetingWriters;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades tables of version 1, 2 or 3 in one transaction that rewrites no rows. Several processes may do so
 * concurrently, and those that support the current version keep running.
 *
 * <p>Refusing to upgrade while another process lacks the version only protects that process's availability. The data is
 * protected by the upgraded tables themselves, on which all of its reads and writes fail.
 */
public final class TableUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(TableUpgrade.class);

    /** Selects the rows of the writer table whose holders lack the mark of {@code WriterLease.newHolder}. */
    private static final String UNSUPPORTED_WRITERS = "substr(holder::text, 20, 1) IN ('8', '9', 'a', 'b')";

    private static final String MAY_UPGRADE = """
        SELECT bool_and(pg_has_role(relowner, 'USAGE') AND has_schema_privilege(relnamespace, 'CREATE'))
        FROM pg_class WHERE oid IN (to_regclass(?), to_regclass(?))
        """;

    private final DatabaseConnection connection;
    private final Tables tables;
    private final int version;

    private TableUpgrade(DatabaseConnection connection, int version) {
        this.connection = connection;
        this.version = version;
        tables = connection.tables();
    }

    /** Like {@link #run(DatabaseConnection, boolean, Duration)}, on a connection of its own. */
    public static boolean run(Database database, Duration lease) {
        var isUpgraded = new AtomicBoolean();
        try {
            database.connect(Purpose.onPrimary(), connection -> isUpgraded.set(run(connection, true, lease)))
                    .close();
            return isUpgraded.get();
        } catch (SQLException e) {
            throw new JournalException(
                    "the upgrade of the tables " + database.describe() + " failed: " + SqlErrorKind.describe(e)
                            + ". A retry is safe",
                    e);
        }
    }

    /**
     * Upgrades the tables, and returns false if they don't need that or don't exist.
     *
     * @param migrates whether this process may change the tables
     * @param lease how long a process that lacks the current version must be silent to count as stopped
     * @throws JournalException if this process may not upgrade them, such a process is alive, or they remain locked
     */
    public static boolean run(DatabaseConnection connection, boolean migrates, Duration lease) throws SQLException {
        int version = TableVersion.read(connection);
        return version > 0
                && version < TableVersion.CURRENT
                && new TableUpgrade(connection, version).run(migrates, lease);
    }

    private boolean run(boolean migrates, Duration lease) throws SQLException {
        if (!migrates) {
            throw new JournalException(manualUpgrade(Migrator.TURNED_OFF));
        } else if (!mayUpgrade()) { // asked first, because an eviction can't be rolled back
            throw new JournalException(manualUpgrade("This user doesn't own them, or lacks CREATE on their schema"));
        }
        try {
            evictUnsupportedWriters(lease);
            var blockers = new LongTransactions();
            boolean isUpgraded = SchemaLock.withRetries(connection, SchemaLock.MAX_WAIT, () -> apply(blockers));
            if (isUpgraded) {
                LOG.info(
                        "The tables {} were upgraded from version {} to version {}",
                        tables.describe(),
                        version,
                        TableVersion.CURRENT);
            }
            return isUpgraded;
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                throw new JournalException(
                        manualUpgrade("This user lacks a privilege (" + SqlErrorKind.describe(e) + ")"), e);
            } else if (SqlErrorKind.isLockConflict(e)) {
                throw new JournalException(
                        problem() + ". They were not upgraded, because another session, such as a backup or a long"
                                + " query, has held a lock on them for " + SchemaLock.MAX_WAIT.toSeconds() + " s ("
                                + SqlErrorKind.describe(e) + "). Try again when it has finished",
                        e);
            }
            throw e;
        }
    }

    private boolean mayUpgrade() throws SQLException {
        return connection.queryOne(MAY_UPGRADE, row -> row.getBoolean(1), tables.name("actor"), tables.name("entry"));
    }

    /** Waits until those processes have been silent for a whole lease, and revokes their leases. */
    private void evictUnsupportedWriters(Duration lease) throws SQLException {
        new CompetingWriters(
                        connection,
                        UNSUPPORTED_WRITERS,
                        "can't be upgraded while a release of Casty without table version " + TableVersion.CURRENT
                                + " uses it",
                        "Stop every such process, and try again")
                .awaitAbsence(lease);
    }

    private boolean apply(LongTransactions blockers) throws SQLException {
        if (TableVersion.read(connection) >= TableVersion.CURRENT) {
            return false;
        }
        blockers.requireNone(connection, tables.name("actor"));
        blockers.requireNone(connection, tables.name("entry"));
        connection.execute(new Scripts(tables).upgrade());
        return true;
    }

    private String problem() {
        return "the tables " + tables.describe() + " have version " + version + ", but Casty needs version "
                + TableVersion.CURRENT;
    }

    private String manualUpgrade(String reason) throws SQLException {
        return problem() + ". " + reason + ", so nothing was changed. As their owner, run "
                + TableVersion.upgradeCommand(connection) + ", the statement of PostgresJournal.upgradeScript(), or the"
                + " file " + Scripts.UPGRADE + " from the jar of casty-postgres";
    }
}
