package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A connection that is kept, with its statements. For one thread at a time. */
public final class Link implements Kept {
    /**
     * To plan a batch takes as long as to write a small one, so that is done once. The plan may be made for an almost empty table, and must not be bad for a large one. A plan that can't do without a sequential scan then counts as so expensive that the server would
     * compile it to machine code, which takes some tenths of a second each time. What was committed must be on disk. And nobody waits for locks of a process that was paused in the middle of a
     * transaction.
     */
    private static final String SETTINGS = """
        SELECT set_config('plan_cache_mode', 'force_generic_plan', false),
            set_config('enable_seqscan', 'off', false),
            set_config('enable_hashjoin', 'off', false),
            set_config('enable_mergejoin', 'off', false),
            set_config('jit', 'off', false),
            set_config('idle_in_transaction_session_timeout', '10s', false),
            CASE WHEN current_setting('synchronous_commit') = 'off'
                THEN set_config('synchronous_commit', 'on', false) END
        """;

    private static final String NO_SETTINGS = """
        RESET plan_cache_mode; RESET enable_seqscan; RESET enable_hashjoin; RESET enable_mergejoin; RESET jit;
        RESET idle_in_transaction_session_timeout; RESET synchronous_commit
        """;

    private final Connection connection;
    private final Tables tables;
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    private Link(Connection connection, Tables tables) {
        this.connection = connection;
        this.tables = tables;
    }

    static Link of(Connection connection, Database database) throws SQLException {
        var link = new Link(connection, database.tables());
        try {
            connection.setAutoCommit(true);
            connection.setNetworkTimeout(
                    Runnable::run, Math.toIntExact(database.timeout().toMillis()));
            link.execute(SETTINGS);
            connection.clearWarnings();
            return link;
        } catch (SQLException | RuntimeException | Error e) {
            link.abandon();
            throw e;
        }
    }

    /** Sets how long an answer may take from now on. After that the connection is broken. */
    public void timeout(Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
    }

    /** The names of the tables, for people. */
    public String tables() {
        return tables.describe();
    }

    /** The versions that the tables can have. */
    public Schema schema() {
        return new Schema(tables);
    }

    /** The connection itself. */
    public Connection connection() {
        return connection;
    }

    /** A statement with the tables' names in it. It stays open, for the next time. */
    public PreparedStatement prepare(String statement) throws SQLException {
        var known = statements.get(statement);
        if (known == null) {
            known = connection.prepareStatement(tables.in(statement));
            statements.put(statement, known);
        }
        return known;
    }

    /**
     * Makes sure that what this has committed is safe. If the server is told to end its wait for a standby, it commits on itself alone, and says so in a warning.
     *
     * @throws SQLException if that is uncertain. What is committed later, and without a warning, is behind it
     */
    public void requireConfirmed(PreparedStatement statement) throws SQLException {
        var warning = statement.getWarnings() == null ? connection.getWarnings() : statement.getWarnings();
        if (warning != null) {
            connection.clearWarnings();
            throw new SQLException("the database is not sure of a commit: " + warning.getMessage(), "08007", warning);
        }
    }

    private void execute(String statement) throws SQLException {
        try (var once = connection.createStatement()) {
            once.execute(statement);
        }
    }

    @Override
    public void close() {
        try {
            for (var each : statements.values()) {
                each.close();
            }
            execute(NO_SETTINGS);
            connection.close();
        } catch (SQLException e) {
            abandon();
        }
    }

    @Override
    public void abandon() {
        try {
            connection.abort(Runnable::run);
            connection.close();
        } catch (SQLException e) {
            // It is closed all the same.
        }
    }
}
