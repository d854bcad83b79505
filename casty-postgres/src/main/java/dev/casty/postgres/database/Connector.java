package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only source of {@link DatabaseConnection}s, and the one place that checks them. Thread-safe.
 *
 * <p>A data source may lead to another server each time, so every new connection must prove that it leads to a primary,
 * to the same tables as the first connection, that these have the current version, and that its user has the privileges
 * of the {@link Purpose}. Behind a pooler the server may change with every transaction, so each transaction repeats the
 * first two checks. The session settings need no check, because {@link TransactionStart} sets them.
 *
 * <p>The first connection resolves the schema, and every later one terminates the backends of the connections that were
 * abandoned before it.
 */
public final class Connector {
    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);

    /** For a data source without a timeout of its own. Longer than HikariCP's, whose error message is better. */
    private static final long MIN_CONNECT_MILLIS = 35_000;

    /** The minimum timeout of a statement that may have to wait for another process's migration. */
    public static final Duration MIGRATION_TIMEOUT = SchemaLock.MAX_WAIT.plusSeconds(10);

    private static final String IS_PRIMARY = "NOT pg_is_in_recovery()";

    private final Database database;
    private final Purpose purpose;
    private final PrivilegeCheck privileges;
    private final Step extraCheck;
    private final Set<Backend> abandoned = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Tables resolved;
    private volatile @Nullable TableIdentity identity;

    /** Work on a connection that is being opened. It must not keep the connection. */
    public interface Step {
        Step NONE = connection -> {};

        void run(DatabaseConnection connection) throws SQLException;
    }

    public Connector(Database database, Purpose purpose) {
        this(database, purpose, Step.NONE);
    }

    private Connector(Database database, Purpose purpose, Step extraCheck) {
        this.database = database;
        this.purpose = purpose;
        this.extraCheck = extraCheck;
        privileges = new PrivilegeCheck(purpose);
    }

    /**
     * Returns a connector for another purpose, which accepts only the tables that this one has connected to.
     *
     * @param extraCheck a further check of each new connection
     */
    public Connector derive(Purpose other, Step extraCheck) {
        var derived = new Connector(database, other, extraCheck);
        derived.resolved = resolved;
        derived.identity = identity;
        return derived;
    }

    /** Returns a connector that also runs this step on each new connection, after all checks. */
    public Connector andThen(Step step) {
        return derive(purpose, connection -> {
            extraCheck.run(connection);
            step.run(connection);
        });
    }

    /** Opens a connection. Blocks, but not indefinitely. */
    public DatabaseConnection connect() throws SQLException {
        return connect(Step.NONE);
    }

    /** Opens a connection, and runs a migration before it checks the privileges. */
    public DatabaseConnection connect(Step migration) throws SQLException {
        return admit(reachServer(), migration);
    }

    /** Like {@link #connect(Step)}, but waits up to the timeout for a server that is starting or being promoted. */
    public DatabaseConnection connectWithRetries(Step migration) throws SQLException {
        var attempts = new Reconnecting<>(this::reachServer);
        DatabaseConnection connection;
        try {
            connection = attempts.get(System.nanoTime() + database.timeout().toNanos());
        } catch (SQLException e) {
            attempts.close();
            throw e;
        }
        return admit(connection, migration);
    }

    private DatabaseConnection reachServer() throws SQLException {
        var connection = DatabaseConnection.wrap(borrow(), database.tables(), database.timeout(), abandoned::add);
        try {
            requirePrimary(connection);
            return connection;
        } catch (SQLException | RuntimeException | Error e) {
            reject(connection, e);
            throw e;
        }
    }

    private void requirePrimary(DatabaseConnection connection) throws SQLException {
        if (purpose.needsPrimary() && connection.queryLong("SELECT (" + IS_PRIMARY + ")::integer") == 0) {
            throw SqlErrorKind.standby("a new connection leads to a standby, which may lack recent commits. Point the"
                    + " URL or data source at the primary, or promote the standby");
        }
    }

    private DatabaseConnection admit(DatabaseConnection connection, Step migration) throws SQLException {
        try {
            connection.use(resolve(connection));
            PrivilegeCheck.requireUsage(connection);
            var known = identity;
            if (known != null) {
                known.require(connection);
            }
            terminateAbandoned(connection);
            migrate(connection, migration);
            TableVersion.requireCurrent(connection);
            privileges.verify(connection);
            if (known == null) {
                identity = TableIdentity.read(connection).orElse(null);
            }
            connection.restrict(serverCondition());
            if (DataSources.isOwn(database.source())) {
                connection.keepSettingsIfDirect();
            }
            extraCheck.run(connection);
            return connection;
        } catch (SQLException | RuntimeException | Error e) {
            reject(connection, e);
            throw e;
        }
    }

    /**
     * Aborts the connection, because a pool would otherwise hand it out again. After a failed check its backend is idle
     * and exits by itself, so a misconfiguration that lasts for days doesn't fill {@link #abandoned}.
     */
    private static void reject(DatabaseConnection connection, Throwable cause) {
        if (cause instanceof SQLException error && SqlErrorKind.isMisconfiguration(error)) {
            connection.discard();
        } else {
            connection.abandon();
        }
    }

    private String serverCondition() {
        var known = identity;
        return (purpose.needsPrimary() ? IS_PRIMARY : "true") + (known == null ? "" : " AND " + known.condition());
    }

    private void migrate(DatabaseConnection connection, Step migration) throws SQLException {
        connection.withTimeoutOfAtLeast(MIGRATION_TIMEOUT, () -> {
            migration.run(connection);
            return true;
        });
    }

    private void terminateAbandoned(DatabaseConnection connection) throws SQLException {
        var terminated = List.copyOf(abandoned);
        if (!terminated.isEmpty()) {
            Backend.terminate(connection, terminated);
            terminated.forEach(abandoned::remove);
        }
    }

    private Tables resolve(DatabaseConnection connection) throws SQLException {
        var tables = resolved;
        if (tables == null) {
            tables = SearchPath.resolve(connection, database.tables());
            resolved = tables;
            if (!connection.cachesPlans()) {
                LOG.info(
                        "The journal {} connects through a pooler, so it doesn't use named prepared statements. If"
                                + " the pooler supports them, add prepareThreshold=1 to the URL for faster commits",
                        tables.describe());
            }
        }
        return tables;
    }

    /** Returns a connection without any check. Its user must check each transaction with a {@link DatabaseCheck}. */
    public Connection borrow() throws SQLException {
        var result = new CompletableFuture<Connection>();
        Thread.ofPlatform().name("casty-postgres-login").daemon().start(() -> login(result));
        long limitMillis = Math.max(MIN_CONNECT_MILLIS, database.timeout().toMillis());
        try {
            return result.orTimeout(limitMillis, TimeUnit.MILLISECONDS).get();
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case SQLException cause -> cause;
                case TimeoutException cause ->
                    new SQLTimeoutException("no connection within " + limitMillis + " ms", "08001", cause);
                case null, default -> new SQLException("the data source failed: " + e.getCause(), "08001", e);
            };
        } catch (InterruptedException e) {
            result.cancel(false);
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while connecting", "08001", e);
        }
    }

    private void login(CompletableFuture<Connection> result) {
        try {
            var connection = database.source().getConnection();
            if (!result.complete(connection)) {
                connection.close();
            }
        } catch (SQLException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }
}
