package dev.casty.postgres.database;

import dev.casty.postgres.budget.ConnectionQuota;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.postgresql.PGStatement;
import org.postgresql.jdbc.PgConnection;

/**
 * A long-lived connection that keeps no state in the server's session, apart from prepared statements and settings where
 * they are safe. Only a {@link Connector} creates one, and checks it first. Not thread-safe.
 *
 * <p>A statement outside of {@link #inTransaction} is sent as {@code BEGIN; settings and guard; statement; COMMIT} in one
 * round trip. Every round trip has a deadline, and every commit is checked for the warning that no standby confirmed
 * it. In SQL text, {@code {actor}} stands for the qualified name of that table.
 */
public final class DatabaseConnection implements ConnectionHolder, Queries {
    /** Applications choose the filters and page sizes of view queries, so there can be any number of statements. */
    private static final int MAX_CACHED_STATEMENTS = 256;

    private final Connection connection;
    private final Consumer<Backend> onAbandon;
    private final RequestSender sender = new RequestSender();
    private final SequencedMap<String, PreparedStatement> standalone = new LinkedHashMap<>(16, 0.75f, true);
    private final SequencedMap<String, PreparedStatement> transactional = new LinkedHashMap<>(16, 0.75f, true);
    private Tables tables;
    private Duration timeout;
    private Backend backend = new Backend(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE), 0, "epoch");
    private boolean cachesPlans = true;
    private boolean preparesAtFirstUse;
    private boolean forcesBinary;
    private boolean originalAutoCommit;
    private int originalTimeoutMillis;
    private String serverCondition = "true";
    private String start = TransactionStart.limited(serverCondition, false);
    private boolean hasSessionSettings;

    private BooleanSupplier isCurrent = () -> true;
    private boolean isInTransaction;
    private boolean isDiscarded;
    private volatile ConnectionQuota.Permit permit = () -> {};

    /** Converts the current row of a result. */
    public interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Work that uses the connection. */
    public interface Work<T> {
        T run() throws SQLException;
    }

    private DatabaseConnection(Connection connection, Tables tables, Duration timeout, Consumer<Backend> onAbandon) {
        this.connection = connection;
        this.tables = tables;
        this.onAbandon = onAbandon;
        this.timeout = timeout;
    }

    static DatabaseConnection wrap(Connection jdbc, Tables tables, Duration timeout, Consumer<Backend> onAbandon)
            throws SQLException {
        var result = new DatabaseConnection(jdbc, tables, timeout, onAbandon);
        try {
            result.originalAutoCommit = jdbc.getAutoCommit();
            result.originalTimeoutMillis = jdbc.getNetworkTimeout();
            result.timeout(timeout);
            result.backend = result.roundTrip(result::identify);
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            result.discard();
            throw e;
        }
    }

    /** Returns an opener that waits for a permit, which its connection holds until it is closed or abandoned. */
    public static Work<DatabaseConnection> within(ConnectionQuota quota, Work<DatabaseConnection> opener) {
        return () -> {
            var acquired = quota.acquire();
            try {
                var opened = opener.run();
                opened.permit = acquired;
                return opened;
            } catch (SQLException | RuntimeException | Error e) {
                acquired.release();
                throw e;
            }
        };
    }

    /** Also decides whether named statements are safe. */
    private Backend identify() throws SQLException {
        connection.setAutoCommit(true);
        forcesBinary = forceBinary(false);
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(Backend.IDENTIFY)) {
            row.next();
            var driver = Poolers.driverOf(connection);
            if (driver != null && Poolers.isPooled(driver, row.getInt(1))) {
                cachesPlans = Poolers.allowsNamedStatements(driver);
                return backend;
            }
            return new Backend(backend.tag(), row.getInt(1), row.getString(2));
        }
    }

    /**
     * Sets whether the driver describes each request before it runs it, and returns the previous setting. It does with
     * {@code prepareThreshold=-1}, which fails for a script that uses a table that it creates.
     */
    private boolean forceBinary(boolean isForced) throws SQLException {
        if (!(Poolers.driverOf(connection) instanceof PgConnection driver) || driver.getForceBinary() == isForced) {
            return isForced;
        }
        driver.setForceBinary(isForced);
        driver.setPrepareThreshold(isForced ? -1 : 1);
        return !isForced;
    }

    /**
     * Prepares later statements on the server at their first use instead of their fifth, unless there is a pooler or the
     * application has set a {@code prepareThreshold}. Until a statement is prepared, its {@code bytea} results arrive as text,
     * at twice their size.
     */
    public void prepareAtFirstUse() {
        preparesAtFirstUse = true;
    }

    void use(Tables resolved) {
        tables = resolved;
    }

    boolean cachesPlans() {
        return cachesPlans;
    }

    /** Returns the table names, with their schema. */
    public Tables tables() {
        return tables;
    }

    public Backend backend() {
        return backend;
    }

    /** Returns the JDBC URL, which may contain a password. */
    String url() throws SQLException {
        return connection.getMetaData().getURL();
    }

    /** Sets the deadline of each later round trip. A connection that misses it is broken. */
    private void timeout(Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
        this.timeout = timeout;
    }

    /** Runs work whose statements may have to wait for another process. If it fails, close the connection. */
    public <T> T withTimeoutOfAtLeast(Duration minimum, Work<T> work) throws SQLException {
        var usual = timeout;
        timeout(minimum.compareTo(usual) > 0 ? minimum : usual);
        var result = work.run();
        timeout(usual);
        return result;
    }

    /**
     * Applies the constant settings once, unless there may be a pooler. Only for a connection that doesn't return to a pool. A
     * user who turns off named statements may know of a pooler that can't be detected.
     */
    void keepSettingsIfDirect() throws SQLException {
        var driver = Poolers.driverOf(connection);
        if (backend.pid() != 0 && driver != null && driver.getPrepareThreshold() != 0) {
            execute(TransactionStart.FOR_SESSION);
            hasSessionSettings = true;
            restrict("pg_backend_pid() = " + backend.pid());
        }
    }

    /** Makes every later transaction depend on a further condition, at no cost of a statement. Must precede {@link #guard}. */
    void restrict(String condition) throws SQLException {
        if (!serverCondition.contains(condition)) {
            closeStatements();
            serverCondition += " AND " + condition;
            start = TransactionStart.limited(serverCondition, hasSessionSettings);
        }
    }

    /**
     * Makes every later transaction depend on a further condition in the database and on one in this process. If either
     * is false, the transaction does nothing and fails as if the connection were broken.
     */
    public void guard(String condition, BooleanSupplier isCurrent) throws SQLException {
        closeStatements();
        start = TransactionStart.limited(serverCondition + " AND " + condition, hasSessionSettings);
        this.isCurrent = isCurrent;
    }

    /** Runs the work that makes a new connection usable, and abandons the connection if it fails. */
    public <T> T setUp(ConnectionPool.Use<T> work) throws SQLException {
        try {
            return work.run(this);
        } catch (SQLException | RuntimeException | Error e) {
            abandon();
            throw e;
        }
    }

    // ---- statements

    @Override
    public <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return rows(run(sql, parameters), mapper);
    }

    /** Runs one or more queries in a round trip of their own. */
    public void query(List<? extends Piggyback> queries) throws SQLException {
        var first = queries.getFirst();
        var others = queries.subList(1, queries.size());
        var statement = runWith(others, first.sql(), first.parameters());
        try (var result = statement.getResultSet()) {
            first.accept(result);
        }
        passResults(statement, others);
    }

    /** Runs a statement and further queries in one round trip, and returns the rows of the statement. */
    public <T> List<T> queryWith(
            List<? extends Piggyback> others, String sql, RowMapper<T> mapper, List<Object> parameters)
            throws SQLException {
        var statement = runWith(others, sql, parameters);
        var rows = rows(statement, mapper);
        passResults(statement, others);
        return rows;
    }

    private PreparedStatement runWith(List<? extends Piggyback> others, String sql, List<Object> parameters)
            throws SQLException {
        var allSql = sql;
        var all = new ArrayList<>(parameters);
        for (var each : others) {
            allSql += ";" + each.sql();
            all.addAll(each.parameters());
        }
        return run(allSql, all.toArray());
    }

    private static void passResults(PreparedStatement statement, List<? extends Piggyback> queries)
            throws SQLException {
        for (var each : queries) {
            statement.getMoreResults();
            try (var result = statement.getResultSet()) {
                each.accept(result);
            }
        }
    }

    static <T> List<T> rows(PreparedStatement statement, RowMapper<T> mapper) throws SQLException {
        var rows = new ArrayList<T>();
        try (var result = statement.getResultSet()) {
            while (result.next()) {
                rows.add(mapper.map(result));
            }
        }
        return rows;
    }

    /** Returns whether a table exists. Its name is given without the prefix. */
    public boolean hasTable(String table) throws SQLException {
        return queryLong("SELECT count(to_regclass(?))", tables.name(table)) > 0;
    }

    /** Runs a statement and returns the number of rows it has changed. */
    public int update(String sql, Object... parameters) throws SQLException {
        return run(sql, parameters).getUpdateCount();
    }

    /** Runs a script without parameters or placeholders, outside of the transaction handling of this class. */
    public void execute(String script) throws SQLException {
        roundTrip(() -> {
            try (var statement = connection.createStatement()) {
                statement.execute(script);
                SqlErrorKind.requireConfirmed(statement, connection);
                return true;
            }
        });
    }

    /** Returns one text value, which the session's own settings apply to. */
    String queryOutsideTransaction(String sql) throws SQLException {
        return roundTrip(() -> new PlainJdbc(connection).queryUnprepared(sql, row -> row.getString(1)));
    }

    /** Returns the statement, positioned at the result of {@code sql}. */
    private PreparedStatement run(String sql, Object[] parameters) throws SQLException {
        if (isInTransaction) {
            return send(prepare(transactional, sql, "", ""), 1, parameters);
        }
        var statement = begin(prepare(standalone, sql, start + ";", ";COMMIT"), parameters);
        for (int i = 0; i < TransactionStart.STATEMENTS; i++) {
            statement.getMoreResults();
        }
        return statement;
    }

    private PreparedStatement prepare(
            SequencedMap<String, PreparedStatement> cache, String sql, String before, String after)
            throws SQLException {
        var statement = cache.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(tables.expand(before + sql + after));
            if (!cachesPlans) {
                statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            } else if (preparesAtFirstUse && hasDefaultThreshold(statement)) {
                statement.unwrap(PGStatement.class).setPrepareThreshold(1);
            }
            cache.put(sql, statement);
            if (cache.size() > MAX_CACHED_STATEMENTS) {
                cache.pollFirstEntry().getValue().close();
            }
        }
        return statement;
    }

    private static boolean hasDefaultThreshold(PreparedStatement statement) throws SQLException {
        return statement.isWrapperFor(PGStatement.class)
                && statement.unwrap(PGStatement.class).getPrepareThreshold() == Poolers.DRIVER_PREPARE_THRESHOLD;
    }

    private PreparedStatement begin(PreparedStatement statement, Object... parameters) throws SQLException {
        if (!isCurrent.getAsBoolean()) {
            throw outdated();
        }
        try {
            // The client's deadline comes first. The server's ends the statement if this process is gone.
            statement.setString(1, Long.toString(Math.min(2 * timeout.toMillis(), Integer.MAX_VALUE)));
            statement.setInt(2, backend.tag());
            return send(statement, TransactionStart.PARAMETERS + 1, parameters);
        } catch (SQLException e) {
            throw rollBackAfter(TransactionStart.isGuardFailure(e) ? outdated() : e);
        }
    }

    /**
     * Rolls back, and returns the error to report. An error proves that nothing was committed only if the connection
     * survives it: a server that panics while it flushes a commit reports a full disk, and may recover that commit.
     */
    private SQLException rollBackAfter(SQLException error) {
        rollback();
        return isDiscarded && SqlErrorKind.of(error) != SqlErrorKind.UNAVAILABLE
                ? new SQLException("the connection broke after " + SqlErrorKind.describe(error), "08007", error)
                : error;
    }

    private static SQLException outdated() {
        return new SQLException("the database was restarted, replaced or restored", "08006");
    }

    private PreparedStatement send(PreparedStatement statement, int first, Object[] parameters) throws SQLException {
        return roundTrip(() -> {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(first + i, parameters[i]);
            }
            sender.execute(statement, parameters, timeout);
            statement.clearParameters();
            SqlErrorKind.requireConfirmed(statement, connection);
            return statement;
        });
    }

    private <T> T roundTrip(Work<T> work) throws SQLException {
        if (isDiscarded) {
            throw new SQLException("the connection was aborted after an earlier failure", "08003");
        }
        try {
            return work.run();
        } catch (SQLTimeoutException e) {
            discard();
            throw e;
        } catch (SQLException e) {
            throw e.getCause() instanceof SocketTimeoutException ? RequestSender.timedOut(timeout, e) : e;
        }
    }

    // ---- transactions

    /** Runs several statements in one transaction, which is rolled back if the work fails. */
    public <T> T inTransaction(Work<T> work) throws SQLException {
        begin(prepare(transactional, start, "", ""));
        isInTransaction = true;
        try {
            var result = work.run();
            commit();
            return result;
        } finally {
            if (isInTransaction) {
                rollback();
            }
        }
    }

    /**
     * Begins a transaction that may last as long as a copy of all actors takes.
     *
     * @param mode the transaction mode, as in SQL's {@code BEGIN}
     */
    public void beginUnlimited(String mode) throws SQLException {
        execute(tables.expand(TransactionStart.unlimited(mode, serverCondition)));
        isInTransaction = true;
    }

    public void commit() throws SQLException {
        isInTransaction = false;
        try {
            execute("COMMIT");
        } catch (SQLException e) {
            throw rollBackAfter(e);
        }
    }

    /** Ends the transaction. If that fails, the connection is aborted, and its next use fails. */
    public void rollback() {
        isInTransaction = false;
        try {
            execute("ROLLBACK");
        } catch (SQLException _) {
            discard();
        }
    }

    // ---- closing

    private void closeStatements() throws SQLException {
        for (var cache : List.of(standalone, transactional)) {
            for (var statement : cache.values()) {
                statement.close();
            }
            cache.clear();
        }
    }

    @Override
    public void close() {
        if (isInTransaction) {
            rollback();
        }
        if (isDiscarded) {
            abandon();
            return;
        }
        try {
            closeStatements();
            connection.setNetworkTimeout(Runnable::run, originalTimeoutMillis);
            connection.setAutoCommit(originalAutoCommit);
            forceBinary(forcesBinary);
            connection.close();
            sender.close();
        } catch (SQLException _) {
            abandon();
        } finally {
            permit.release();
        }
    }

    @Override
    public void abandon() {
        onAbandon.accept(backend);
        discard();
        permit.release();
    }

    /** On another thread, because aborting a TLS connection blocks for as long as a write does. */
    void discard() {
        if (!isDiscarded) {
            isDiscarded = true;
            sender.close();
            Thread.ofPlatform().name("casty-postgres-abort").daemon().start(this::abort);
        }
    }

    private void abort() {
        try (connection) {
            connection.abort(Runnable::run);
        } catch (SQLException _) {
            // The connection is already closed, or a pool reports that it is broken and evicts it.
        }
    }
}
