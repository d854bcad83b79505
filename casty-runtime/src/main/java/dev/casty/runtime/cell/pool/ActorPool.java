package dev.casty.runtime.cell.pool;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.MailboxFullException;
import dev.casty.pool.PoolStatus;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellInspection;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.spi.ActorType;
import dev.casty.spi.PoolType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue and the workers of one pool. Thread-safe; no actor is called while the lock is held.
 *
 * <p>A worker has one job at a time, followed by a {@link Barrier}. The barrier is reached when the worker is ready for
 * the next job, after any restart, or when it has stopped for good. A new worker gets only a barrier, so that no job
 * waits for a constructor while another worker is free.
 */
final class ActorPool implements Target {
    private static final String CLOSED = "the system is closed";
    private static final long LONG_JOB_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private final PoolType<?> type;
    private final ActorSpec<?> spec;
    private final String path;
    private final IntSupplier size;
    private final Environment environment;
    private final Function<ActorSpec<?>, Cell> spawner;
    private final Deque<Job> queue = new ArrayDeque<>();

    /** The most recently used worker is last, and gets the next job while its caches are warm. */
    private final Deque<Cell> idle = new ArrayDeque<>();

    /** The workers that have not stopped, including those that are starting or stopping. */
    private int workers;

    private int starting;
    private int busy;
    private boolean isClosed;

    /** Whether the last job took long enough to have blocked. Only a hint, so it is not synchronized. */
    private boolean hasLongJobs;

    ActorPool(PoolType<?> type, IntSupplier size, Environment environment, Function<ActorSpec<?>, Cell> spawner) {
        this.type = type;
        this.size = size;
        this.environment = environment;
        this.spawner = spawner;
        spec = type.worker().get();
        path = "/pool:" + type.name();
        SpawnRules.checkSpec(spec, false, path, environment);
    }

    // ---- senders

    @Override
    public void tell(Object message) {
        Sending.tell(environment, new Job(this), message);
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return Sending.ask(environment, new Job(this), message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        return Sending.askAsync(environment, new Job(this), message, timeout);
    }

    void submit(Job job) {
        if (enqueue(job)) {
            dispatch();
        } else {
            job.reject(CLOSED);
        }
    }

    /** Returns false if the pool is closed. A job for which a worker is free, or can be started, needs no space. */
    private synchronized boolean enqueue(Job job) {
        dropExpired();
        if (queue.size() + busy >= (long) type.queue() + size.getAsInt()) {
            throw new MailboxFullException(path + " can't accept " + Descriptions.name(job.message())
                    + ": its workers are busy, and its queue is full (capacity " + type.queue() + ")");
        }
        return !isClosed && queue.add(job);
    }

    private void dropExpired() {
        while (!queue.isEmpty() && queue.getFirst().isExpired()) {
            queue.removeFirst();
        }
    }

    // ---- workers

    private void dispatch() {
        for (var step = nextStep(); step != null; step = nextStep()) {
            step.run();
        }
    }

    /** Returns what to do outside the lock, or null if no job can proceed. */
    private synchronized @Nullable Runnable nextStep() {
        dropExpired();
        int limit = size.getAsInt();
        if (queue.isEmpty() || busy >= limit) {
            return null;
        }
        var worker = idle.pollLast();
        if (worker != null && worker.isTerminating()) {
            return () -> release(worker);
        } else if (worker != null && CellInspection.mailboxSize(worker, false) > 0) {
            busy++; // with a message of its own, such as a timer's
            return () -> worker.enqueue(new Barrier(() -> onFree(worker)));
        } else if (worker != null) {
            busy++;
            var job = queue.removeFirst();
            return () -> run(job, worker);
        } else if (workers < limit && starting < queue.size()) {
            workers++;
            starting++;
            return this::startWorker;
        }
        return null;
    }

    private void run(Job job, Cell worker) {
        long start = environment.clock().nanoTime();
        job.handTo(worker);
        worker.enqueue(new Barrier(() -> {
            hasLongJobs = environment.clock().nanoTime() - start > LONG_JOB_NANOS;
            onFree(worker);
        }));
        if (hasLongJobs) {
            environment.dispatcher().expectBlocking();
        }
    }

    private void startWorker() {
        Cell worker;
        try {
            worker = spawner.apply(spec);
        } catch (IllegalStateException closed) {
            close();
            return;
        }
        worker.enqueue(new Barrier(() -> onStarted(worker)));
    }

    /**
     * A worker that can't start takes one job with it, whose sender learns the cause. That also bounds the attempts.
     */
    private void onStarted(Cell worker) {
        Job failed;
        synchronized (this) {
            starting--;
            dropExpired();
            failed = worker.isStopped() ? queue.pollFirst() : null;
            idle.addLast(worker);
        }
        if (failed != null) {
            failed.handTo(worker);
        }
        dispatch();
    }

    private void onFree(Cell worker) {
        synchronized (this) {
            busy--;
            idle.addLast(worker);
        }
        dispatch();
    }

    /** Frees the place of a terminating worker once it has stopped. */
    private void release(Cell worker) {
        worker.enqueue(new Barrier(() -> {
            synchronized (this) {
                workers--;
            }
            dispatch();
        }));
    }

    // ---- the system

    synchronized boolean hasJobs() {
        dropExpired();
        return busy > 0 || !queue.isEmpty();
    }

    /** Rejects the queued jobs, and all later ones. */
    void close() {
        List<Job> rejected;
        synchronized (this) {
            isClosed = true;
            rejected = List.copyOf(queue);
            queue.clear();
        }
        rejected.forEach(each -> each.reject(CLOSED));
    }

    synchronized PoolStatus status() {
        dropExpired();
        return new PoolStatus(type.name(), size.getAsInt(), busy, queue.size());
    }

    ActorType<?, ?> workerType() {
        return spec.type();
    }

    EventBus events() {
        return environment.eventBus();
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public ActorSystem system() {
        return environment.system();
    }
}
