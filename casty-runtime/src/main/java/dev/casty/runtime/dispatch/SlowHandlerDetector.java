package dev.casty.runtime.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Detects and reports handlers that run for a long time, whether they compute, block or hang. After a second it
 * notifies the actor, which then checks its mailbox. After {@link #LOG_AFTER_NANOS} it logs the actor once, and adds the
 * actor's name to the thread's name until the run ends.
 *
 * <p>Used by the {@link WorkerMonitor}'s thread, unless noted otherwise.
 */
final class SlowHandlerDetector {
    /** The scan interval, which is also the precision of the reported times. */
    static final long SCAN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long NOTIFY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Equal to the default ask timeout. */
    private static final long LOG_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The maximum number of handlers that one scan logs individually. */
    private static final int MAX_LOGGED = 20;

    private final Collection<Worker> workers;
    /** Each published map is immutable, so any thread may read it. */
    private volatile Map<Worker, Observation> observations = Map.of();

    private long lastScan = System.nanoTime();
    /** The log statements that the current scan has produced. */
    private final List<Runnable> pendingLogs = new ArrayList<>();

    private int suppressed;

    SlowHandlerDetector(Collection<Worker> workers) {
        this.workers = workers;
    }

    /** A worker's activity when first seen. Holds the message's identity hash, so as not to retain the message. */
    private static final class Observation {
        private final long run;
        private final int message;
        private final long since;
        private long notifiedAt;
        private boolean logged;

        Observation(long run, int message, long since) {
            this.run = run;
            this.message = message;
            this.since = since;
            notifiedAt = since;
        }
    }

    /** Returns a lower bound for the run time of a worker's current handler; 0 if no scan has seen it. Thread-safe. */
    long nanosOf(Worker worker) {
        var seen = observations.get(worker);
        var task = worker.task();
        return seen != null
                        && task != null
                        && seen.run == worker.runs()
                        && seen.message == System.identityHashCode(task.current())
                ? System.nanoTime() - seen.since
                : 0;
    }

    /** Scans if the interval has passed. */
    void tick() {
        long now = System.nanoTime();
        if (now - lastScan >= SCAN_INTERVAL_NANOS) {
            scan(now);
        }
    }

    /** Scans all workers. Returns whether any handler is running, in which case another scan is needed. */
    boolean scan(long now) {
        lastScan = now;
        suppressed = 0;
        var running = new HashMap<Worker, Observation>();
        for (var worker : workers) {
            var observation = observe(worker, now);
            if (observation != null) {
                running.put(worker, observation);
            }
        }
        observations = running;
        if (suppressed > 0) {
            int more = suppressed;
            pendingLogs.add(() -> LoggerFactory.getLogger(SlowHandlerDetector.class)
                    .warn(
                            "{} more handlers have run for {} s each."
                                    + " Their mailboxes wait; take a thread dump to see why",
                            more,
                            TimeUnit.NANOSECONDS.toSeconds(LOG_AFTER_NANOS)));
        }
        flushLogs();
        return !running.isEmpty();
    }

    /**
     * Logs on a separate thread, because the monitor must not stall: logging may block, and initializing the first
     * logger is slow while all cores are busy.
     */
    private void flushLogs() {
        if (!pendingLogs.isEmpty()) {
            var statements = List.copyOf(pendingLogs);
            pendingLogs.clear();
            Thread.ofPlatform().daemon().name("casty-log").start(() -> statements.forEach(Runnable::run));
        }
    }

    private @Nullable Observation observe(Worker worker, long now) {
        long run = worker.runs();
        var task = worker.task();
        if (!WorkerMonitor.isRunning(run) || task == null) {
            return null;
        }
        var current = task.current();
        int message = System.identityHashCode(current);
        var last = observations.get(worker);
        if (last == null || last.run != run || last.message != message) {
            return new Observation(run, message, now);
        }
        if (now - last.notifiedAt >= NOTIFY_INTERVAL_NANOS) {
            last.notifiedAt = now;
            task.onLongRun(now - last.since);
        }
        if (!last.logged && now - last.since >= LOG_AFTER_NANOS) {
            last.logged = true;
            worker.nameThreadAfter(run, task);
            logSlowHandler(task, current, Duration.ofNanos(now - last.since));
        }
        return last;
    }

    private void logSlowHandler(Task task, @Nullable Object message, Duration time) {
        if (pendingLogs.size() >= MAX_LOGGED) {
            suppressed++;
            return;
        }
        var actor = task.toString();
        var activity = message == null ? "its recovery, its constructor or a hook" : task.nameOf(message);
        var since = Instant.now().minus(time).truncatedTo(ChronoUnit.SECONDS);
        pendingLogs.add(() -> LoggerFactory.getLogger(SlowHandlerDetector.class)
                .warn(
                        "{} has been busy with {} since {}, for {} s. Other actors are not affected. To see what it is"
                                + " doing, take a thread dump and find the thread that is named after it",
                        actor,
                        activity,
                        since,
                        time.toSeconds()));
    }
}
