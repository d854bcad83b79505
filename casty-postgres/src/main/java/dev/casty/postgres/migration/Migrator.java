package dev.casty.postgres.migration;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SchemaLock;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.TableVersion;
import dev.casty.postgres.database.Tables;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates missing tables, or reports how to. The tables of queryable states and of the outbox are created only for a
 * program that uses them, because they need further privileges. Several processes may migrate concurrently.
 */
public final class Migrator {
    private static final Logger LOG = LoggerFactory.getLogger(Migrator.class);

    static final String TURNED_OFF = "Automatic migration is turned off";

    private final DatabaseConnection connection;
    private final Tables tables;
    private final Scripts scripts;
    private final boolean migrates;

    /** With {@code migrates}, this process may create tables. */
    public Migrator(DatabaseConnection connection, boolean migrates) {
        this.connection = connection;
        this.migrates = migrates;
        tables = connection.tables();
        scripts = new Scripts(tables);
    }

    /**
     * Ensures that the journal's tables exist. Older ones need a {@link TableUpgrade} first.
     *
     * @throws JournalException if they are missing and can't be created
     * @throws SQLException also if they have another version
     */
    public void requireTables() throws SQLException {
        var missing = new Missing(
                "the tables " + tables.describe() + " don't exist",
                "run the statements of PostgresJournal.script() or the file " + Scripts.NEW_TABLES + ", and grant the"
                        + " user USAGE on the schema and all privileges on the new tables. If the tables are in another"
                        + " schema, set schema(...)");
        if (create(missing, () -> TableVersion.read(connection) > 0, this::tablesDdl)) {
            LOG.info(
                    "The tables {} in the database {} didn't exist, and were created with version {}",
                    tables.describe(),
                    connection.queryOne("SELECT current_database()", row -> row.getString(1)),
                    TableVersion.CURRENT);
        }
        TableVersion.requireCurrent(connection);
    }

    private String tablesDdl() throws SQLException {
        // Even with IF NOT EXISTS, CREATE SCHEMA needs a privilege that the owner of a schema may lack.
        boolean hasSchema =
                connection.queryLong("SELECT count(*) FROM pg_namespace WHERE nspname = ?::name", tables.schema()) > 0;
        return (hasSchema ? "" : scripts.createSchema()) + scripts.read(Scripts.ACTORS) + scripts.upgrade();
    }

    /** Ensures that the table of queryable states exists, and throws like {@link #requireTables}. */
    public void requireStates() throws SQLException {
        // Waiting for this lock blocks no writer, and cancels an autovacuum. The script then takes its stronger lock
        // with a short timeout of its own.
        var lock = tables.expand("LOCK TABLE {actor} IN SHARE UPDATE EXCLUSIVE MODE;\n");
        requireOptional(
                "state",
                "PostgresJournal.script(1) or the file " + Scripts.STATES,
                () -> TableVersion.hasStates(connection),
                lock + scripts.read(Scripts.STATES));
    }

    /** Ensures that the outbox table exists, and throws like {@link #requireTables}. */
    public void requireOutbox() throws SQLException {
        requireOptional(
                "outbox",
                "PostgresOutbox.script(journal) or the file " + Scripts.OUTBOX,
                () -> TableVersion.exists(connection, "outbox"),
                scripts.read(Scripts.OUTBOX));
    }

    private void requireOptional(String table, String source, DatabaseConnection.Work<Boolean> exists, String ddl)
            throws SQLException {
        var missing = new Missing(
                "the table " + tables.name(table) + " doesn't exist",
                "run the statements of " + source + ", and grant the journal's user all privileges on the table");
        if (create(missing, exists, () -> ddl)) {
            LOG.info("The table {} didn't exist, and was created", tables.name(table));
        }
    }

    /** Runs the DDL unless its tables exist, and returns whether this process has created them. */
    private boolean create(
            Missing missing, DatabaseConnection.Work<Boolean> exists, DatabaseConnection.Work<String> ddl)
            throws SQLException {
        if (exists.run()) {
            return false;
        } else if (!migrates) {
            throw new JournalException(missing.because(TURNED_OFF));
        }
        try {
            return SchemaLock.withRetries(connection, SchemaLock.MAX_WAIT, () -> {
                boolean isMissing = !exists.run();
                if (isMissing) {
                    connection.execute(ddl.run());
                }
                return isMissing;
            });
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                throw new JournalException(
                        missing.because("The journal's user lacks a privilege (" + SqlErrorKind.describe(e) + ")"), e);
            } else if (SqlErrorKind.isLockConflict(e)) {
                throw new JournalException(
                        missing.problem() + ". Another session, such as VACUUM or CREATE INDEX, has held a lock that"
                                + " the migration needs for " + SchemaLock.MAX_WAIT.toSeconds()
                                + " s. Start again when it has finished",
                        e);
            }
            throw e;
        }
    }

    /** The parts of the message about tables that this process can't create. */
    private record Missing(String problem, String remedy) {
        String because(String reason) {
            return problem + ". " + reason + ": " + remedy;
        }
    }
}
