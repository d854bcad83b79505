package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Receipt;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.CommitBatch;
import dev.casty.postgres.journal.batch.PendingCommit;
import dev.casty.postgres.journal.batch.RegisterWrite;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.QueryBatcher;
import dev.casty.postgres.journal.query.StateQuery;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.postgres.journal.queue.TaskQueue;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.time.Threads;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and writes the entries that belong to no range, such as a cluster's leases and shard assignments. A node loses
 * its actors if these are slow, so they have their own thread and connection.
 *
 * <p>A write whose outcome is unknown is never retried, because another node may already have read and replaced it. Its
 * caller reads the register instead.
 */
final class RegisterWriter implements AutoCloseable {
    private static final int MAX_BATCH_TASKS = 256;
    private static final long MAX_BATCH_BYTES = 4 << 20;

    private final Reconnecting<DatabaseConnection> connections;
    private final QueryBatcher batcher;
    private final Query.Context context;
    private final TaskQueue<QueuedTask> queue = new TaskQueue<>(MAX_BATCH_TASKS, MAX_BATCH_BYTES);

    /** The keys that this node has written here. */
    private final Set<String> keys = ConcurrentHashMap.newKeySet();

    private final Thread thread =
            Thread.ofPlatform().name("casty-postgres-registers").daemon().unstarted(this::run);

    /** A write, and the generation in which it was requested. */
    private record Write(String key, PendingCommit commit, long generation) implements QueuedTask {
        @Override
        public long bytes() {
            return commit.bytes();
        }
    }

    RegisterWriter(Reconnecting<DatabaseConnection> connections, Query.Context context) {
        this.connections = connections;
        this.context = context;
        batcher = new QueryBatcher(connections, context.timeout());
        thread.start();
    }

    void append(CommitEntry entry, Receipt receipt) {
        keys.add(entry.key());
        var commit = new PendingCommit(Commit.of(entry, receipt).sealed());
        if (!queue.submit(new Write(entry.key(), commit, context.generations().current()))) {
            commit.refuse(TaskQueue.closed());
            commit.complete();
        }
    }

    /** Returns whether the key is written here, in which case it must be read here too. */
    boolean has(String key) {
        return keys.contains(key);
    }

    void read(StateQuery query) {
        query.submitTo(queue);
    }

    // ---- the register thread

    private void run() {
        while (!queue.isDrained()) {
            var tasks = queue.take(batcher.keepAliveNanos());
            if (tasks.isEmpty() && !queue.isDrained()) {
                batcher.keepAlive();
            }
            process(tasks);
        }
        batcher.close();
    }

    private void process(List<QueuedTask> tasks) {
        var writes = new ArrayList<Write>();
        List<Query<?>> queries = new ArrayList<>();
        for (var task : tasks) {
            switch (task) {
                case Write write -> writes.add(write);
                case Query<?> query -> queries.add(query);
                default -> throw new AssertionError(task);
            }
        }
        while (!writes.isEmpty()) {
            write(removeFirstOfEachKey(writes));
        }
        while (!queries.isEmpty()) {
            queries = batcher.run(queries);
        }
    }

    private static List<Write> removeFirstOfEachKey(List<Write> writes) {
        Map<String, Write> first = new LinkedHashMap<>();
        writes.removeIf(each -> first.putIfAbsent(each.key(), each) == null);
        return List.copyOf(first.values());
    }

    private void write(List<Write> writes) {
        try {
            var connection =
                    connections.get(System.nanoTime() + context.timeout().toNanos());
            // Checked after connecting, which may start a generation. The connection refuses any later one.
            var runs = new CommitBatch(ofCurrentGeneration(writes)).runs();
            var written = RegisterWrite.execute(connection, runs);
            connections.succeeded();
            runs.stream()
                    .filter(each -> !written.contains(each.key()))
                    .forEach(each -> each.refuseAsOutOfSequence(false));
        } catch (SQLException | RuntimeException | Error e) {
            // Even after a bug or an OutOfMemoryError, every receipt must be completed.
            var cause = failure(e instanceof SQLException known ? known : SqlErrorKind.unexpected(e));
            writes.forEach(each -> each.commit().refuse(cause));
        }
        writes.forEach(each -> each.commit().complete());
    }

    private List<PendingCommit> ofCurrentGeneration(List<Write> writes) {
        long generation = context.generations().current();
        var current = new ArrayList<PendingCommit>();
        for (var each : writes) {
            if (each.generation() == generation) {
                current.add(each.commit());
            } else {
                each.commit()
                        .refuse(new JournalUnavailableException(
                                each.key() + " was not written, because the database was restarted, replaced"
                                        + " or restored",
                                null));
            }
        }
        return current;
    }

    private JournalException failure(SQLException error) {
        var text = "the database of the journal could not write: " + SqlErrorKind.describe(error);
        return switch (SqlErrorKind.of(error)) {
            case UNAVAILABLE -> {
                connections.drop(error);
                yield new JournalUnavailableException(text, error);
            }
            case FULL -> new JournalFullException(text, error);
            case REFUSED -> new JournalException(text, error);
        };
    }

    /** Completes the queued tasks, and stops. */
    @Override
    public void close() {
        queue.close();
        Threads.join(thread);
    }
}
