package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and upgrades the tables. It upgrades only as far as the program needs, because nodes of an earlier release
 * refuse versions that they don't know, and must be able to restart during a rolling upgrade.
 */
public final class Migrator {
    private static final Logger LOG = LoggerFactory.getLogger(Migrator.class);

    /** Versions from this number on only add something, and don't affect a program that doesn't know them. */
    private static final int ADDITIONS = 1000;

    /** How long a migration may wait for other migrations, for maintenance commands and for writers. */
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final long RETRY_MILLIS = 500;

    /** Unlike {@code to_regclass}, this sees a table that was created while the transaction waited for a lock. */
    private static final String COUNT_TABLES = """
        SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = ?::name AND c.relname = ?::name
        """;

    private final DatabaseConnection connection;
    private final Tables tables;

    public Migrator(DatabaseConnection connection) {
        this.connection = connection;
        tables = connection.tables();
    }

    /**
     * Returns the version of the tables apart from their {@link TableFormat}, which no program depends on, or 0 if there
     * are none.
     *
     * @throws JournalException if the version is newer than this release
     */
    public int version() throws SQLException {
        if (!exists("version")) {
            return 0;
        }
        int version = (int) connection.queryLong("SELECT max(version) FROM {version} WHERE version NOT IN ("
                + Schema.TAILS + ", " + Schema.REQUESTS + ") AND version < " + ADDITIONS);
        if (version > Schema.LATEST) {
            throw new JournalException("the tables " + tables.describe() + " have version " + version
                    + ", but this release of Casty supports only versions up to " + Schema.LATEST
                    + ". Use the release that migrated them, or a newer one");
        }
        return version;
    }

    /**
     * Ensures that the tables have at least the given version. Several processes may call this concurrently.
     *
     * @param migrates whether this process may change the tables
     * @throws JournalException if the tables are too new, or too old and can't be migrated
     */
    public void require(int needed, boolean migrates) throws SQLException {
        int version = version();
        if (version >= needed) {
            return;
        } else if (!migrates) {
            throw new JournalException(manualMigration(version, needed, "Automatic migration is turned off"));
        }
        try {
            withRetries(MAX_WAIT, () -> migrate(needed));
            LOG.info(
                    "The tables {} in the database {} {} version {}",
                    tables.describe(),
                    connection.queryOne("SELECT current_database()", row -> row.getString(1)),
                    version == 0 ? "didn't exist, and were created with" : "were migrated to",
                    version == 0 ? Schema.LATEST : needed);
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                var reason = "Its user may not change them (" + SqlErrorKind.describe(e) + ")";
                throw new JournalException(manualMigration(version, needed, reason), e);
            } else if (SqlErrorKind.isLockConflict(e)) {
                throw new JournalException(
                        "the tables " + tables.describe() + " can't be migrated to version " + needed + ", because"
                                + " another session, such as VACUUM or CREATE INDEX, has held a lock on them for "
                                + MAX_WAIT.toSeconds() + " s. Start again when it has finished",
                        e);
            }
            throw e;
        }
    }

    /**
     * Switches existing tables to a format, and returns false if they have it or a later one. Several processes may
     * call this concurrently.
     *
     * @throws JournalException if the user may not change the tables, or they remain locked
     */
    public boolean upgrade(TableFormat format) throws SQLException {
        try {
            var blockers = new LongTransactions();
            return withRetries(MAX_WAIT, () -> applyUpgrade(format, blockers));
        } catch (SQLException e) {
            var failure = "the tables " + tables.describe() + " were not upgraded, because ";
            if (SqlErrorKind.isPermissionDenied(e)) {
                throw new JournalException(
                        failure + "this user may not change them (" + SqlErrorKind.describe(e) + "). Connect as their"
                                + " owner, or run PostgresJournal.upgradeScriptTo(" + format.version()
                                + ") or the file " + Schema.upgradeFile(format),
                        e);
            } else if (SqlErrorKind.isLockConflict(e)) {
                throw new JournalException(
                        failure + "another session, such as a backup or a long query, has held a lock on them for "
                                + MAX_WAIT.toSeconds() + " s (" + SqlErrorKind.describe(e)
                                + "). Try again when it has finished",
                        e);
            }
            throw e;
        }
    }

    private boolean applyUpgrade(TableFormat format, LongTransactions blockers) throws SQLException {
        if (TableFormat.read(connection).version() >= format.version()) {
            return false;
        }
        blockers.requireNone(connection, tables.name("actor"));
        blockers.requireNone(connection, tables.name("entry"));
        connection.execute(tables.expand("LOCK TABLE {actor}, {entry} IN SHARE UPDATE EXCLUSIVE MODE"));
        connection.execute(new Schema(tables).upgrade(format));
        return true;
    }

    /**
     * Ensures that the outbox table exists. Several processes may call this concurrently.
     *
     * @throws JournalException if the table is missing and can't be created
     */
    public void requireOutbox(boolean migrates) throws SQLException {
        if (exists("outbox")) {
            return;
        } else if (!migrates) {
            throw new JournalException(manualOutbox("Automatic migration is turned off"));
        }
        try {
            if (connection.inTransaction(this::createOutbox)) {
                LOG.info("The table {} didn't exist, and was created", tables.name("outbox"));
            }
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                throw new JournalException(manualOutbox("The journal's user may not create it"), e);
            }
            throw e;
        }
    }

    private boolean createOutbox() throws SQLException {
        lockSchema();
        if (exists("outbox")) {
            return false;
        }
        connection.execute(new Schema(tables).read(Schema.OUTBOX));
        return true;
    }

    private String manualOutbox(String reason) {
        return "the table " + tables.name("outbox") + " doesn't exist. " + reason
                + ": run the statements of PostgresOutbox.script(journal) or the file " + Schema.OUTBOX
                + ", and grant the journal's user all privileges on the table";
    }

    boolean exists(String table) throws SQLException {
        return connection.queryLong(COUNT_TABLES, tables.schema(), tables.prefix() + table) > 0;
    }

    /** The lock covers the whole schema, because journals with different prefixes may both have to create it. */
    private void lockSchema() throws SQLException {
        connection.query("SELECT pg_advisory_xact_lock(hashtext(?))", row -> true, "casty:" + tables.schema());
    }

    private String manualMigration(int version, int needed, String reason) {
        return "the tables " + tables.describe() + (version == 0 ? " don't exist" : " have version " + version)
                + ", and this program needs " + (version == 0 ? "version " : "") + needed + ". " + reason
                + ": run the statements of PostgresJournal.script(" + (version == 0 ? "" : version)
                + ") or " + (version == 0 ? "the file " + Schema.NEW_TABLES : "the files in db/casty-postgres")
                + ", and grant the user USAGE on the schema and all privileges on"
                + " the new tables"
                + (version == 0 ? ". If the tables are in another schema, set schema(...)" : "");
    }

    /** Runs a migration in a transaction that excludes other migrations, and retries it after a lock conflict. */
    public <T> T withRetries(Duration maxWait, DatabaseConnection.Work<T> migration) throws SQLException {
        long deadline = System.nanoTime() + maxWait.toNanos();
        while (true) {
            try {
                return connection.inTransaction(() -> {
                    long leftMillis = Math.max(RETRY_MILLIS, (deadline - System.nanoTime()) / 1_000_000);
                    connection.execute("SET LOCAL lock_timeout = " + leftMillis);
                    lockSchema();
                    return migration.run();
                });
            } catch (SQLException e) {
                if (!SqlErrorKind.isLockConflict(e) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                RetryDelays.sleep(RETRY_MILLIS);
            }
        }
    }

    private int migrate(int needed) throws SQLException {
        int version = version();
        if (version >= needed) {
            return version;
        }
        var schema = new Schema(tables);
        // Even with IF NOT EXISTS, CREATE SCHEMA needs a privilege that the owner of a schema may lack.
        if (connection.queryLong("SELECT count(*) FROM pg_namespace WHERE nspname = ?::name", tables.schema()) == 0) {
            connection.execute(schema.createSchema());
        }
        if (version > 0) {
            // Waiting for this lock blocks no writer, and cancels an autovacuum. The scripts then take their stronger
            // locks with a short timeout of their own.
            connection.execute(tables.expand("LOCK TABLE {actor} IN SHARE UPDATE EXCLUSIVE MODE"));
        }
        connection.execute(schema.steps(version, needed));
        return needed;
    }
}
