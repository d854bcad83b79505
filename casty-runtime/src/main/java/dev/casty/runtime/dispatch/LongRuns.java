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
 * notifies the actor, which then checks its mailbox. After {@link #NAMED_NANOS} it logs the actor once, and adds the
 * actor's name to the thread's name until the run ends.
 *
 * <p>Used by the {@link Monitor}'s thread, unless noted otherwise.
 */
final class LongRuns {
    /** The scan interval, which is also the precision of the reported times. */
    static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long TOLD_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Equal to the default ask timeout. */
    private static final long NAMED_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The maximum number of handlers that one scan logs individually. */
    private static final int MAX_NAMED = 20;

    private final Collection<Worker> workers;
    /** Each published map is immutable, so any thread may read it. */
    private volatile Map<Worker, Sighting> sightings = Map.of();

    private long lastLook = System.nanoTime();
    /** The log statements that the current scan has produced. */
    private final List<Runnable> news = new ArrayList<>();

    private int unnamed;

    LongRuns(Collection<Worker> workers) {
        this.workers = workers;
    }

    /** A worker's activity when first seen. Holds the message's identity hash, so as not to retain the message. */
    private static final class Sighting {
        private final long run;
        private final int message;
        private final long since;
        private long toldAt;
        private boolean named;

        Sighting(long run, int message, long since) {
            this.run = run;
            this.message = message;
            this.since = since;
            toldAt = since;
        }
    }

    /** Returns a lower bound for the run time of a worker's current handler; 0 if no scan has seen it. Thread-safe. */
    long nanosOf(Worker worker) {
        var seen = sightings.get(worker);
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
        if (now - lastLook >= LOOK_NANOS) {
            look(now);
        }
    }

    /** Scans all workers. Returns whether any handler is running, in which case another scan is needed. */
    boolean look(long now) {
        lastLook = now;
        unnamed = 0;
        var running = new HashMap<Worker, Sighting>();
        for (var worker : workers) {
            var sighting = look(worker, now);
            if (sighting != null) {
                running.put(worker, sighting);
            }
        }
        sightings = running;
        if (unnamed > 0) {
            int more = unnamed;
            news.add(() -> LoggerFactory.getLogger(LongRuns.class)
                    .warn(
                            "{} more handlers have run for {} s each",
                            more,
                            TimeUnit.NANOSECONDS.toSeconds(NAMED_NANOS)));
        }
        tellNews();
        return !running.isEmpty();
    }

    /**
     * Logs on a separate thread, because the monitor must not stall: logging may block, and initializing the first
     * logger is slow while all cores are busy.
     */
    private void tellNews() {
        if (!news.isEmpty()) {
            var told = List.copyOf(news);
            news.clear();
            Thread.ofPlatform().daemon().name("casty-log").start(() -> told.forEach(Runnable::run));
        }
    }

    private @Nullable Sighting look(Worker worker, long now) {
        long run = worker.runs();
        var task = worker.task();
        if (!Monitor.isRun(run) || task == null) {
            return null;
        }
        var current = task.current();
        int message = System.identityHashCode(current);
        var last = sightings.get(worker);
        if (last == null || last.run != run || last.message != message) {
            return new Sighting(run, message, now);
        }
        if (now - last.toldAt >= TOLD_NANOS) {
            last.toldAt = now;
            task.runsLong(now - last.since);
        }
        if (!last.named && now - last.since >= NAMED_NANOS) {
            last.named = true;
            worker.bearNameOf(run, task);
            name(task, current, Duration.ofNanos(now - last.since));
        }
        return last;
    }

    private void name(Task task, @Nullable Object message, Duration time) {
        if (news.size() >= MAX_NAMED) {
            unnamed++;
            return;
        }
        var who = task.toString();
        var what = message == null
                ? "a hook or its constructor"
                : message.getClass().getName();
        var since = Instant.now().minus(time).truncatedTo(ChronoUnit.SECONDS);
        news.add(() -> LoggerFactory.getLogger(LongRuns.class)
                .warn(
                        "{} has been busy with {} since {}, for {} s. Other actors are not affected. To see what it is"
                                + " doing, take a thread dump and find the thread that is named after it",
                        who,
                        what,
                        since,
                        time.toSeconds()));
    }
}
