package dev.casty.postgres.journal.query;

import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.postgres.journal.queue.TaskQueue;
import dev.casty.runtime.time.Threads;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The loads of states and requests that wait to share the round trip of a commit, which saves each group of them a
 * transaction of its own. Thread-safe.
 *
 * <p>A load must not depend on the entries of other keys, which may wait for a lock or a standby. A watchdog therefore
 * passes it to the readers if the writer hasn't answered in time, whether or not the writer has sent it already.
 */
public final class RidingLoads implements AutoCloseable {
    private final ReaderPool readers;
    private final long maxWaitNanos;
    private final boolean isShared;
    private final TaskQueue<Load> watched = new TaskQueue<>(Integer.MAX_VALUE, 0);
    private final Thread watchdog =
            Thread.ofPlatform().name("casty-postgres-load-watchdog").daemon().unstarted(this::watch);

    /** A load that is answered either by the writer or by the readers, whichever takes it first. */
    public static final class Load implements QueuedTask {
        /** Null once it has been taken, so that no queue retains the result. */
        private final AtomicReference<@Nullable ActorQuery<?>> query;

        private Load(ActorQuery<?> query) {
            this.query = new AtomicReference<>(query);
        }

        /** Returns the query, or null if it has been taken. */
        @Nullable
        ActorQuery<?> peek() {
            return query.get();
        }

        @Nullable
        ActorQuery<?> take() {
            return query.getAndSet(null);
        }
    }

    /** Starts the watchdog, which acts after one to two times {@code maxWait}. */
    public RidingLoads(ReaderPool readers, Duration maxWait, boolean isShared) {
        this.isShared = isShared;
        this.readers = readers;
        maxWaitNanos = maxWait.toNanos();
        watchdog.start();
    }

    /**
     * Returns whether a load should wait for a commit that takes this long, which it doesn't if reads wait for the disk.
     * In a single process, the lookups of a batch's callers arrive together and share a transaction anyway. Riding would only
     * make each caller wait for two commits.
     */
    public boolean accepts(ActorQuery<?> query, long commitNanos) {
        return commitNanos < maxWaitNanos && (isShared || query instanceof StateQuery);
    }

    /** Returns the task for the writer's queue. The key of a state must have no pending entry. */
    public Load add(ActorQuery<?> query) {
        var load = new Load(query);
        watched.submit(load);
        return load;
    }

    /** Passes a load to the readers, unless it has been taken. */
    public void divert(Load load) {
        var query = load.take();
        if (query != null) {
            readers.submit(query);
        }
    }

    private void watch() {
        while (!watched.isDrained()) {
            var loads = watched.take(Long.MAX_VALUE);
            watched.awaitClose(maxWaitNanos);
            loads.forEach(this::divert);
        }
    }

    /** Passes the waiting loads to the readers, and stops. */
    @Override
    public void close() {
        watched.close();
        Threads.join(watchdog);
    }
}
