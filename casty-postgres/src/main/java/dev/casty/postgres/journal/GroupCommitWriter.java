package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.CommitBatch;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.batch.PendingCommit;
import dev.casty.postgres.journal.query.ActorQuery;
import dev.casty.postgres.journal.query.DueQuery;
import dev.casty.postgres.journal.query.HeldWakeTimes;
import dev.casty.postgres.journal.query.LoadBatch;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.ReaderPool;
import dev.casty.postgres.journal.query.RequestQuery;
import dev.casty.postgres.journal.query.RidingLoads;
import dev.casty.postgres.journal.query.RidingLoads.Load;
import dev.casty.postgres.journal.query.StateQuery;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.postgres.journal.queue.TaskQueue;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.time.Threads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The thread that group-commits entries: the longer a commit takes, the more entries share the next one. It also sends
 * the heartbeats, and holds queries back until the entries before them have a known outcome.
 *
 * <p>While commits follow each other closely, loads {@linkplain RidingLoads ride with them}. That keeps the callers
 * who activate an actor in step with those who change one, so that batches stay large.
 */
final class GroupCommitWriter implements AutoCloseable {
    private static final int MAX_BATCH_ENTRIES = 1024;
    private static final long MAX_BATCH_BYTES = 4 << 20;
    private static final long RECONNECT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Committer committer;
    private final RidingLoads riding;

    private final ReaderPool readers;
    private final JournalMetrics metrics;
    private final WriterHealth health;
    private final HeldWakeTimes heldWakeTimes;
    private final Consumer<List<EntryRun>> onWritten;
    private final long heartbeatNanos;
    private final TaskQueue<QueuedTask> queue = new TaskQueue<>(MAX_BATCH_ENTRIES, MAX_BATCH_BYTES);
    private final PendingKeys pending = new PendingKeys();
    private final AtomicInteger queuedLoads = new AtomicInteger();

    /** Reads of keys that a batch in doubt may still change. */
    private final List<Query<?>> heldBack = new ArrayList<>();

    private final Thread thread =
            Thread.ofPlatform().name("casty-postgres-writer").daemon().unstarted(this::run);
    private long lastHeartbeat = System.nanoTime();

    /** Whether the writer is committing a batch, or waiting for the callers of the last one. */
    private volatile boolean isCommitting;

    private volatile long commitStart;
    private volatile long lastCommitNanos;

    GroupCommitWriter(
            Committer committer,
            ReaderPool readers,
            JournalMetrics metrics,
            WriterHealth health,
            HeldWakeTimes heldWakeTimes,
            Duration heartbeat,
            RidingLoads riding,
            Consumer<List<EntryRun>> onWritten) {
        this.onWritten = onWritten;
        this.committer = committer;
        this.readers = readers;
        this.metrics = metrics;
        this.health = health;
        this.heldWakeTimes = heldWakeTimes;
        heartbeatNanos = heartbeat.toNanos();
        this.riding = riding;
        thread.start();
    }

    void commit(Commit commit) {
        var task = new PendingCommit(commit);
        commit.entries().forEach(each -> pending.add(each.key()));
        if (!queue.submit(task)) {
            task.refuse(TaskQueue.closed());
            complete(task);
        }
    }

    private void complete(PendingCommit commit) {
        commit.entries().forEach(each -> pending.remove(each.key()));
        commit.complete();
    }

    /**
     * Runs a query once the earlier entries that affect it have a known outcome. The lookup of a request waits only for
     * entries whose receipts have failed, because its actor remembers the ids in the others.
     */
    void read(Query<?> query) {
        boolean mustWait = switch (query) {
            case StateQuery state -> pending.mayContain(state.key());
            case RequestQuery _ -> false;
            default -> !pending.isEmpty();
        };
        if (mustWait || !committer.isAvailable()) {
            enqueue(query);
        } else if (query instanceof ActorQuery<?> load && shouldRide(load)) {
            ride(riding.add(load));
        } else {
            readers.submit(query);
        }
    }

    private boolean shouldRide(ActorQuery<?> load) {
        return isCommitting && riding.accepts(load, Math.max(lastCommitNanos, System.nanoTime() - commitStart));
    }

    private void ride(Load load) {
        queuedLoads.incrementAndGet();
        if (!queue.submit(load)) {
            riding.divert(load);
        }
    }

    /** Queues a query behind the earlier entries. */
    void enqueue(Query<?> query) {
        query.submitTo(queue);
    }

    // ---- the writer thread

    private void run() {
        while (!queue.isDrained()) {
            var tasks = queue.take(nanosUntilHeartbeat());
            health.busy();
            process(tasks);
            health.idle();
        }
        heldBack.forEach(each -> each.fail(TaskQueue.closed()));
        committer.close();
    }

    private long nanosUntilHeartbeat() {
        boolean isRecovering = !heldBack.isEmpty() || (!committer.isAvailable() && committer.terminalFailure() == null);
        return lastHeartbeat
                + (isRecovering ? RECONNECT_INTERVAL_NANOS : committer.heartbeatNanos(heartbeatNanos))
                - System.nanoTime();
    }

    private void process(List<QueuedTask> tasks) {
        var commits = new ArrayList<PendingCommit>(tasks.size());
        var queries = new ArrayList<>(heldBack);
        var loads = new ArrayList<Load>();
        heldBack.clear();
        for (var task : tasks) {
            switch (task) {
                case PendingCommit commit -> commits.add(commit);
                case Load load -> loads.add(load);
                case Query<?> query -> queries.add(query);
                default -> throw new AssertionError(task);
            }
        }
        queuedLoads.addAndGet(-loads.size());
        var batch = new LoadBatch(loads);
        int callers = (commits.isEmpty() ? 0 : write(commits, batch)) + batch.actors();
        batch.finish(riding);
        queries.forEach(this::dispatch);
        if (nanosUntilHeartbeat() <= 0) {
            committer.heartbeat(pending);
            lastHeartbeat = System.nanoTime();
        }
        queue.awaitSize(Linger.tasks(callers), Math.min(lastCommitNanos, Linger.MAX_NANOS));
        isCommitting = !pending.isEmpty();
    }

    /** Returns the number of {@linkplain Linger#callers callers} when the batch ended. */
    private int write(List<PendingCommit> commits, LoadBatch loads) {
        long startNanos = System.nanoTime();
        commitStart = startNanos;
        isCommitting = true;
        try {
            var batch = new CommitBatch(commits);
            var runs = batch.runs();
            heldWakeTimes.beforeWrite(runs);
            committer.write(batch, loads);
            heldWakeTimes.afterWrite(runs);
            metrics.written(batch.runs(), System.nanoTime() - startNanos);
            onWritten.accept(runs);
        } catch (RuntimeException | Error e) {
            // Even after a bug or an OutOfMemoryError, every receipt must be completed.
            var cause = new JournalException("the journal could not write: " + e, e);
            commits.forEach(each -> each.refuse(cause));
        }
        lastCommitNanos = System.nanoTime() - startNanos;
        int callers = Linger.callers(commits, queue.size(), pending.size() + queuedLoads.get());
        commits.forEach(this::complete);
        return callers;
    }

    private void dispatch(Query<?> query) {
        var failure = committer.terminalFailure();
        if (failure != null) {
            query.fail(failure);
        } else if (query instanceof DueQuery due) {
            execute(due);
        } else if (!committer.isInDoubt(query)) {
            readers.submit(query);
        } else if (query.hasExpired()) {
            query.failAsUnavailable(new SQLException("the outcome of the last change is still unknown", "08007"));
        } else {
            heldBack.add(query);
        }
    }

    private void execute(DueQuery query) {
        try {
            query.complete(committer.poll(query));
        } catch (SQLException e) {
            if (SqlErrorKind.of(e) == SqlErrorKind.UNAVAILABLE) {
                query.failAsUnavailable(e);
            } else {
                query.fail(e);
            }
        } catch (RuntimeException | Error e) {
            query.fail(e);
        }
    }

    /** Writes the queued entries, and stops. */
    @Override
    public void close() {
        queue.close();
        Threads.join(thread);
        riding.close();
    }
}
