package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.lease.Generations;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.postgres.journal.queue.TaskQueue;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * An idempotent database request, such as a read, that is retried until its deadline.
 *
 * @param <T> the result type
 */
public abstract class Query<T> implements QueuedTask {
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final long deadline;
    private final Generations generations;
    private final long generation;

    /** The settings and the log that all queries of a journal share. */
    public record Context(Duration timeout, Generations generations, GapLog gaps) {
        public Context(Duration timeout, Generations generations) {
            this(timeout, generations, new GapLog());
        }
    }

    public Query(Context context) {
        deadline = System.nanoTime() + context.timeout().toNanos();
        generations = context.generations();
        generation = generations.current();
    }

    /** Returns a query that doesn't depend on any run. */
    public static <T> Query<T> of(Context context, ConnectionPool.Use<T> work) {
        return new Query<>(context) {
            @Override
            public T execute(DatabaseConnection connection) throws SQLException {
                return work.run(connection);
            }
        };
    }

    public abstract T execute(DatabaseConnection connection) throws SQLException;

    /** Returns whether this query must wait while it is unknown if the run was committed. */
    public boolean dependsOn(EntryRun run) {
        return false;
    }

    public CompletableFuture<T> result() {
        return result;
    }

    /** Blocks until the query is complete, and returns its result or throws its failure. */
    public T await() {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known ? known : e;
        }
    }

    /** Adds this query to a queue, or fails it if the queue is closed. */
    public void submitTo(TaskQueue<? super Query<?>> queue) {
        if (!queue.submit(this)) {
            fail(TaskQueue.closed());
        }
    }

    /** Returns the deadline in {@link System#nanoTime}. */
    long deadline() {
        return deadline;
    }

    public boolean hasExpired() {
        return System.nanoTime() - deadline >= 0;
    }

    /** Executes the query and completes it with the result. */
    void run(DatabaseConnection connection) throws SQLException {
        complete(execute(connection));
    }

    /** The caller couldn't tell which generation a result is from if that has changed meanwhile, so the query fails. */
    public void complete(T value) {
        if (generations.current() == generation) {
            result.complete(value);
        } else {
            failAsUnavailable(new SQLException("the database was restarted, replaced or restored", "08006"));
        }
    }

    public void fail(Throwable cause) {
        result.completeExceptionally(
                cause instanceof JournalException
                        ? cause
                        : new JournalException("the journal can't be read: " + cause.getMessage(), cause));
    }

    public void failAsUnavailable(SQLException cause) {
        result.completeExceptionally(new JournalUnavailableException(
                "the database of the journal can't be read: " + SqlErrorKind.describe(cause), cause));
    }
}
