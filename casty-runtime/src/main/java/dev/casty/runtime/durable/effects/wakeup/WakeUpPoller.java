package dev.casty.runtime.durable.effects.wakeup;

import dev.casty.Cancellable;
import dev.casty.journal.Due;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Polls a journal for actors whose reminders or deliveries are due, and wakes them in batches. It is idle while nothing
 * is scheduled. Thread-safe.
 *
 * <p>Due times are wall-clock times. The poller waits for them on the monotonic clock, and only briefly at a time,
 * because the wall clock may jump.
 */
public final class WakeUpPoller {
    /** The time after which the journal reports a due actor again if its state has not changed. */
    public static final long REPEAT_MILLIS = 5_000;

    /** The number of actors to wake per poll. Their states have been read by the time of the next poll. */
    private static final int BATCH_SIZE = 256;
    /** Bounds the time that it takes to notice a jump of the wall clock. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OpenJournal journal;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor callbacks;
    private final WakeUpGate gate;
    private final Function<List<String>, CompletableFuture<?>> wake;

    private volatile long nextMillis = WakeTime.NEVER;
    private boolean isPolling;
    private boolean isStopped;
    private @Nullable Cancellable timer;

    /**
     * Creates a poller that is not yet started.
     *
     * @param callbacks the executor on which {@code wake} runs
     * @param wake wakes the actors for a batch of keys; the next poll waits for its result
     */
    public WakeUpPoller(
            OpenJournal journal,
            Clock clock,
            Scheduler scheduler,
            Executor callbacks,
            WakeUpGate gate,
            Function<List<String>, CompletableFuture<?>> wake) {
        this.gate = gate;
        this.journal = journal;
        this.clock = clock;
        this.scheduler = scheduler;
        this.callbacks = callbacks;
        this.wake = wake;
    }

    /** Starts polling, beginning with the actors that are already due. */
    public void start() {
        if (journal.wakesActors()) {
            expect(Long.MIN_VALUE);
            gate.whenOpen(this::scheduleNextPoll);
        }
    }

    /** Announces a wake-up time that is being written to the journal. */
    public void expect(long wakeMillis) {
        if (wakeMillis < nextMillis) {
            expectSooner(wakeMillis);
        }
    }

    private synchronized void expectSooner(long wakeMillis) {
        if (wakeMillis < nextMillis) {
            nextMillis = wakeMillis;
            scheduleNextPoll();
        }
    }

    private synchronized void scheduleNextPoll() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (!isStopped && !isPolling && gate.isOpen() && nextMillis != WakeTime.NEVER) {
            long now = clock.wallMillis();
            long due = TimeUnit.MILLISECONDS.toNanos(nextMillis <= now ? 0 : nextMillis - now);
            timer = scheduler.scheduleCheck(Math.min(due, MAX_WAIT_NANOS), due, this::poll);
        }
    }

    private void poll() {
        gate.observeClock();
        long now = clock.wallMillis();
        synchronized (this) {
            if (isStopped || isPolling) {
                return;
            } else if (nextMillis > now) {
                scheduleNextPoll();
                return;
            }
            isPolling = true;
            nextMillis = WakeTime.NEVER;
        }
        var _ = journal.due(now, now + REPEAT_MILLIS, BATCH_SIZE)
                .whenCompleteAsync((due, failure) -> wakeAll(due, now), callbacks);
    }

    /** A journal that can't be read has already reported its failure to the actors that write to it. */
    private void wakeAll(@Nullable Due due, long now) {
        long next = due == null ? now + REPEAT_MILLIS : due.nextMillis();
        var _ = CompletableFuture.completedFuture(due == null ? List.<String>of() : due.keys())
                .thenCompose(wake::apply)
                .whenComplete((_, failure) -> endPoll(next));
    }

    private synchronized void endPoll(long next) {
        isPolling = false;
        nextMillis = Math.min(nextMillis, next);
        scheduleNextPoll();
    }

    public synchronized void stop() {
        isStopped = true;
        scheduleNextPoll();
    }
}
