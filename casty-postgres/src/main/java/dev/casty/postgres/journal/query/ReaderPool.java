package dev.casty.postgres.journal.query;

import dev.casty.journal.Obstacle;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.journal.queue.TaskQueue;
import dev.casty.runtime.time.Threads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that run queries, each with its own connection.
 *
 * <p>One reader is permanent. Extra readers start when queries have to wait, and stop a few seconds after that has last
 * happened. An extra reader takes queries only while it has a connection, so an exhausted pool or a server without free
 * slots reduces the parallelism and nothing else.
 */
public final class ReaderPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReaderPool.class);

    private static final int MAX_BATCH_QUERIES = 256;
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A shorter wait isn't worth a new connection. */
    private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final Duration timeout;
    private final TaskQueue<Query<?>> queue = new TaskQueue<>(MAX_BATCH_QUERIES, 0);
    private final Semaphore freeSlots;
    private final QueryBatcher permanent;

    /** The threads that {@link #close} must wait for. A thread that is still connecting is not among them. */
    private final Set<Thread> connected = ConcurrentHashMap.newKeySet();

    private volatile long lastBacklog;

    public ReaderPool(
            DatabaseConnection first,
            DatabaseConnection.Work<DatabaseConnection> connector,
            int maxReaders,
            Duration timeout) {
        this.connector = () -> asReader(connector.run());
        this.timeout = timeout;
        freeSlots = new Semaphore(maxReaders - 1);
        permanent = new QueryBatcher(new Reconnecting<>(asReader(first), this.connector), timeout);
        connected.add(start("casty-postgres-reader", () -> runPermanent(permanent)));
        if (maxReaders > 1) {
            connected.add(start("casty-postgres-read-backlog", this::watchBacklog));
        }
    }

    /** An extra reader starts with a backlog, so its first few batches are its largest. */
    private static DatabaseConnection asReader(DatabaseConnection connection) {
        connection.prepareAtFirstUse();
        return connection;
    }

    private static Thread start(String name, Runnable task) {
        return Thread.ofPlatform().name(name).daemon().start(task);
    }

    public void submit(Query<?> query) {
        query.submitTo(queue);
    }

    /** Returns why the permanent reader can't read, if it can't. Extra readers are optional. */
    public Optional<Obstacle> obstacle() {
        return permanent.obstacle();
    }

    private void runPermanent(QueryBatcher batcher) {
        try (batcher) {
            List<Query<?>> retries = List.of();
            while (!queue.isDrained() || !retries.isEmpty()) {
                var queries = new ArrayList<>(retries);
                if (retries.size() < MAX_BATCH_QUERIES) {
                    queries.addAll(queue.take(retries.isEmpty() ? batcher.keepAliveNanos() : 0));
                }
                if (queries.isEmpty() && !queue.isDrained()) {
                    batcher.keepAlive();
                }
                retries = batcher.run(queries);
            }
        }
    }

    private void watchBacklog() {
        while (queue.awaitBacklog(BACKLOG_NANOS)) {
            lastBacklog = System.nanoTime();
            if (freeSlots.tryAcquire()) {
                start("casty-postgres-extra-reader", this::runExtra);
            }
        }
    }

    private void runExtra() {
        try {
            serve(connector.run());
        } catch (SQLException | RuntimeException e) {
            LOG.debug("Could not open an extra read connection", e);
            queue.awaitClose(LINGER_NANOS);
        } finally {
            connected.remove(Thread.currentThread());
            freeSlots.release();
        }
    }

    private void serve(DatabaseConnection connection) {
        connected.add(Thread.currentThread());
        var connections = new Reconnecting<>(connection, connector);
        try (var batcher = new QueryBatcher(connections, timeout)) {
            while (!queue.isDrained() && connections.isConnected() && remainingNanos() > 0) {
                batcher.run(queue.take(remainingNanos())).forEach(this::submit);
            }
        }
    }

    private long remainingNanos() {
        return lastBacklog + LINGER_NANOS - System.nanoTime();
    }

    /** Completes the queued queries, and stops. */
    @Override
    public void close() {
        queue.close();
        connected.forEach(Threads::join);
    }
}
