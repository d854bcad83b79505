package dev.casty.postgres.journal.query;

import dev.casty.journal.Obstacle;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.request.RequestLookup;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs queries on one connection, and combines those of the same kind into one statement. States and requests share a
 * round trip. If the database refuses that, the queries run one by one, so that only the one at fault fails. Not thread-safe.
 */
public final class QueryBatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryBatcher.class);

    /** Well below the idle limits of common firewalls and load balancers. */
    private static final Duration MAX_KEEPALIVE_INTERVAL = Duration.ofSeconds(30);

    /** A node that isn't ready gets no requests, so it must find out by itself that it can read again. */
    private static final Duration RECOVERY_INTERVAL = Duration.ofMillis(100);

    private final Reconnecting<DatabaseConnection> connections;
    private final long timeoutNanos;
    private volatile @Nullable Obstacle obstacle;

    private interface Statement {
        void run(DatabaseConnection connection) throws SQLException;
    }

    public QueryBatcher(Reconnecting<DatabaseConnection> connections, Duration timeout) {
        this.connections = connections;
        timeoutNanos = timeout.toNanos();
    }

    /**
     * Completes queries, and returns those that must be run again because the connection has failed or their states
     * didn't fit into the batch. A completed query holds its result, so the caller must not keep it.
     */
    public List<Query<?>> run(List<? extends Query<?>> queries) {
        var fences = new ArrayList<FenceQuery>();
        var reads = new ArrayList<ActorQuery<?>>();
        var others = new ArrayList<Query<?>>();
        for (var each : queries) {
            switch (each) {
                case FenceQuery fence -> fences.add(fence);
                case ActorQuery<?> read -> reads.add(read);
                default -> others.add(each);
            }
        }
        var retries = new ArrayList<Query<?>>();
        run(fences, connection -> FenceQuery.runAll(connection, fences), retries);
        run(reads, connection -> read(connection, reads, retries, others), retries);
        others.forEach(each -> run(List.of(each), each::run, retries));
        return retries;
    }

    /** Adds the states that didn't fit to {@code later}, and the requests that need a statement each to {@code alone}. */
    private static void read(
            DatabaseConnection connection, List<ActorQuery<?>> reads, List<Query<?>> later, List<Query<?>> alone)
            throws SQLException {
        var states = new ArrayList<StateQuery>();
        var requests = new ArrayList<RequestQuery>();
        for (var each : reads) {
            switch (each) {
                case StateQuery state -> states.add(state);
                case RequestQuery request -> requests.add(request);
            }
        }
        var lookup = new RequestLookup(
                requests.stream().map(RequestQuery::requestKey).toList());
        List<Piggyback> lookups = requests.isEmpty() ? List.of() : List.of(lookup);
        if (!states.isEmpty()) {
            later.addAll(StateQuery.runLeading(connection, states, lookups));
        } else if (!lookups.isEmpty()) {
            connection.query(lookups);
        }
        for (var each : requests) {
            if (!each.completeFrom(lookup)) {
                alone.add(each);
            }
        }
    }

    private void run(List<? extends Query<?>> queries, Statement statement, List<Query<?>> retries) {
        if (queries.isEmpty()) {
            return;
        }
        try {
            statement.run(connection(queries.getFirst().deadline()));
            connections.succeeded();
        } catch (SQLException e) {
            if (SqlErrorKind.of(e) != SqlErrorKind.UNAVAILABLE) {
                isolate(queries, e, retries);
                return;
            }
            connections.drop(e);
            for (var each : queries) {
                if (each.hasExpired()) {
                    each.failAsUnavailable(e);
                } else {
                    retries.add(each);
                }
            }
        } catch (RuntimeException | Error e) {
            isolate(queries, e, retries);
        }
    }

    private DatabaseConnection connection(long deadline) throws SQLException {
        try {
            var connection = connections.get(deadline);
            obstacle = null;
            return connection;
        } catch (SQLException e) {
            var earlier = obstacle;
            obstacle = new Obstacle(
                    "the journal has no connection for reading: " + SqlErrorKind.describe(e)
                            + ". Durable actors can't be activated",
                    earlier == null ? Instant.now() : earlier.since(),
                    false);
            throw e;
        }
    }

    /** Returns why queries fail for lack of a connection, if they do. Any thread. */
    Optional<Obstacle> obstacle() {
        return Optional.ofNullable(obstacle);
    }

    /** Runs only the first query alone, and leaves the others for later, because their states may be large. */
    private void isolate(List<? extends Query<?>> queries, Throwable failure, List<Query<?>> retries) {
        var first = queries.getFirst();
        if (queries.size() == 1) {
            first.fail(failure);
        } else {
            run(List.of(first), first::run, retries);
            retries.addAll(queries.subList(1, queries.size()));
        }
    }

    /** Returns how long the connection may be idle before {@link #keepAlive} is due. */
    public long keepAliveNanos() {
        return Math.min(timeoutNanos, (obstacle == null ? MAX_KEEPALIVE_INTERVAL : RECOVERY_INTERVAL).toNanos());
    }

    /** Keeps an idle connection from being dropped by a firewall, and replaces a broken one before it is needed. */
    public void keepAlive() {
        try {
            if (connections.isConnected()) {
                connection(System.nanoTime()).queryLong("SELECT 1");
            }
        } catch (SQLException e) {
            connections.drop(e);
        } catch (RuntimeException | Error e) {
            // The thread must survive even an OutOfMemoryError, or its queries would wait forever.
            LOG.warn(
                    "The keepalive query of the journal failed unexpectedly, so its connection is replaced."
                            + " Check the database if this repeats",
                    e);
            connections.drop(SqlErrorKind.unexpected(e));
        }
        connections.connectInBackground();
    }

    @Override
    public void close() {
        connections.close();
    }
}
