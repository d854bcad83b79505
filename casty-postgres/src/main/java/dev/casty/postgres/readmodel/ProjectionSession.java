package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.PlainJdbc;
import dev.casty.postgres.database.Poolers;
import dev.casty.postgres.database.Queries;
import dev.casty.postgres.database.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.PgConnection;

/** Casty's statements within one transaction of a projection, on a connection that the application may own. */
final class ProjectionSession implements Queries {
    /**
     * The timeouts free the position's lock if the process is
     * paused, and before the network timeout leaves a waiting backend behind. PostgreSQL evaluates a held cursor at the commit,
     * so this one makes any commit fail until it is closed.
     */
    private static final String BEGIN = """
        SET LOCAL idle_in_transaction_session_timeout = '30s';
        SET LOCAL default_transaction_read_only = on;
        DECLARE casty_projection CURSOR WITH HOLD FOR
            SELECT ('a projection must not commit its own transaction' || left(random()::text, 0))::integer;
        SELECT %s, pg_backend_pid(),
            set_config('lock_timeout', coalesce(nullif(current_setting('lock_timeout'), '0'), '5min'), true)
        """.formatted(DatabaseCheck.SERVER);

    /**
     * A setting without an effect on the current transaction. The server tells the driver when it is reset, so it shows
     * without a round trip that the transaction is still open.
     */
    private static final String MARKER = "default_transaction_read_only";

    /**
     * Finds a table of this transaction that the commit checks, changes or empties, or whose defaults or triggers have SQL that
     * matches the first parameter. The second applies only to the defaults of indexed columns, where equal times could
     * collide or tie. The columns of an index's expressions are listed only in {@code pg_depend}.
     */
    private static final String COMMIT_DEPENDENT = """
        WITH used AS MATERIALIZED (
            SELECT relation AS oid, bool_or(mode <> 'RowShareLock') AS is_written FROM pg_locks
            WHERE pid = pg_backend_pid() AND relation IS NOT NULL AND mode <> 'AccessShareLock' GROUP BY relation
        )
        SELECT u.oid::regclass || reason FROM used u, LATERAL (
            SELECT ' has a deferred constraint' FROM pg_trigger WHERE tgrelid = u.oid AND tginitdeferred
            UNION ALL SELECT ' is temporary' FROM pg_class WHERE oid = u.oid AND relpersistence = 't'
            UNION ALL SELECT ' has a default or a trigger that uses ' || (regexp_match(source, ?, 'i'))[1] FROM (
                SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = u.oid
                UNION ALL SELECT prosrc FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid WHERE tgrelid = u.oid
            ) s (source) WHERE is_written
            UNION ALL SELECT ' has an indexed column whose default uses '
                || (regexp_match(pg_get_expr(adbin, adrelid), ?, 'i'))[1]
            FROM pg_attrdef WHERE adrelid = u.oid AND is_written AND EXISTS (
                SELECT FROM pg_index WHERE indrelid = adrelid AND (adnum = ANY (indkey) OR EXISTS (
                    SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = indexrelid
                        AND refobjid = adrelid AND refobjsubid = adnum)))
        ) r (reason)
        WHERE reason IS NOT NULL LIMIT 1
        """;

    /** Finds the locks of this transaction that go beyond reading and writing. Row locks show as a lock on their table. */
    private static final String HAS_LOCKS = """
        SELECT EXISTS (
            SELECT FROM pg_locks l LEFT JOIN pg_class c ON c.oid = l.relation
            WHERE pid = pg_backend_pid() AND (locktype = 'advisory'
                OR relkind IN ('r', 'p') AND relpersistence <> 't' AND c.oid <> to_regclass(?)
                    AND mode NOT IN ('AccessShareLock', 'RowExclusiveLock') AND (mode <> 'RowShareLock' OR ?)))
        """;

    private static final String NO_SUCH_CURSOR = "34000";
    private static final String ABORTED = "25P02";

    private final Connection connection;
    private final Tables tables;
    private final boolean isParallel;

    /** Null if {@link #MARKER} can't be relied on. */
    private final @Nullable PGConnection marked;

    /**
     * Begins to use a transaction, and checks that it is in the journal's database.
     *
     * @param isParallel whether other partitions may run meanwhile. The transaction then has a single snapshot, so that it
     *     fails instead of overwriting their changes
     */
    ProjectionSession(
            Connection connection, Tables tables, DatabaseCheck database, String projection, boolean isParallel)
            throws SQLException {
        this.connection = connection;
        this.tables = tables;
        this.isParallel = isParallel;
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("the projection " + projection
                    + " needs a transaction, but its connection is in auto-commit mode. Use a transaction"
                    + " manager for the journal's data source");
        }
        var driver = Poolers.driverOf(connection);
        marked = driver != null && "off".equals(driver.getParameterStatus(MARKER)) ? driver : null;
        if (!begin(driver).equals(database.lastAccepted())) {
            database.require(connection, () -> "the projection " + projection + " must run");
        }
    }

    /** Returns the server's identity. Behind a pooler, it turns named statements off, for the handlers too. */
    private String begin(@Nullable PGConnection driver) throws SQLException {
        boolean isReadOnly = driver instanceof Connection jdbc && jdbc.isReadOnly();
        try (var statement = connection.createStatement()) {
            var mode = "SET TRANSACTION ISOLATION LEVEL " + (isParallel ? "REPEATABLE READ" : "READ COMMITTED")
                    + (isReadOnly ? ", READ WRITE;" : ";");
            // With prepareThreshold=-1 the driver describes a whole script first, which takes a snapshot.
            boolean describesFirst = driver instanceof PgConnection own && own.getForceBinary();
            if (describesFirst) {
                statement.execute(mode);
            }
            boolean hasRows = statement.execute(describesFirst ? BEGIN : mode + BEGIN);
            while (!hasRows && statement.getUpdateCount() >= 0) {
                hasRows = statement.getMoreResults();
            }
            try (var row = statement.getResultSet()) {
                row.next();
                if (driver != null
                        && Poolers.isPooled(driver, row.getInt(2))
                        && !Poolers.allowsNamedStatements(driver)) {
                    driver.setPrepareThreshold(0);
                }
                return row.getString(1);
            }
        }
    }

    /** Fails if a handler has ended the transaction, or has swallowed an error that aborted it. */
    void requireOpen() throws SQLException {
        if (marked == null || !"on".equals(marked.getParameterStatus(MARKER))) {
            useCursor("MOVE 0 IN casty_projection");
        }
    }

    /** Describes a table that this transaction has used, and whose behavior depends on where the transaction ends. */
    Optional<String> commitDependentTable() throws SQLException {
        return queryFirst(
                COMMIT_DEPENDENT, row -> row.getString(1), TransactionScopedSql.STATE, TransactionScopedSql.TIME);
    }

    boolean isParallel() {
        return isParallel;
    }

    /** Returns whether the handlers have taken an advisory lock, a table lock or, if those count, a row lock. */
    boolean hasLocks(boolean countsRowLocks) throws SQLException {
        return queryOne(HAS_LOCKS, row -> row.getBoolean(1), tables.name("projection"), countsRowLocks);
    }

    /** Allows the commit. It fails like {@link #requireOpen}. */
    void end() throws SQLException {
        useCursor("CLOSE casty_projection");
    }

    long transactionId() throws SQLException {
        return queryLong("SELECT txid_current()");
    }

    private void useCursor(String command) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(command);
        } catch (SQLException e) {
            if (NO_SUCH_CURSOR.equals(e.getSQLState())) {
                throw new IllegalStateException(
                        "a projection must not commit or roll back its own transaction. Fix the handler, and rebuild"
                                + " the projection if the handler has committed anything since",
                        e);
            } else if (ABORTED.equals(e.getSQLState())) {
                throw new IllegalStateException(
                        "the handler has caught an error that aborted its transaction. Throw it, or use a savepoint",
                        e);
            }
            throw e;
        }
    }

    /** Runs a statement, and returns its rows if it has any. */
    @Override
    public <T> List<T> query(String sql, DatabaseConnection.RowMapper<T> mapper, Object... parameters)
            throws SQLException {
        return new PlainJdbc(connection).query(tables.expand(sql), mapper, parameters);
    }

    void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }
}
