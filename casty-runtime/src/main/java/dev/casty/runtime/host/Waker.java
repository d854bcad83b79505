package dev.casty.runtime.host;

import dev.casty.Cancellable;
import dev.casty.journal.Due;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls a journal for actors whose reminders or deliveries are due, and wakes them in batches. It is idle while nothing
 * is scheduled. Thread-safe.
 *
 * <p>Due times are wall-clock times. The poller waits for them on the monotonic clock, and only briefly at a time,
 * because the wall clock may jump.
 */
public final class Waker {
    /** The time after which the journal reports a due actor again if its state has not changed. */
    public static final long AGAIN_MILLIS = 5_000;

    /** The number of actors to wake per poll. Their states have been read by the time of the next poll. */
    private static final int MAX_AT_ONCE = 256;
    /** Bounds the time that it takes to notice a jump of the wall clock. */
    private static final long MAX_WAIT_MILLIS = 5_000;

    private final OpenJournal journal;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor callbacks;
    private final WakeControl control;
    private final Consumer<String> wake;

    private volatile long nextMillis = WakeTime.NEVER;
    private boolean isAsking;
    private boolean isStopped;
    private @Nullable Cancellable timer;

    /**
     * Creates a poller that is not yet started.
     *
     * @param callbacks the executor on which {@code wake} runs
     * @param wake wakes the actor for a key
     */
    public Waker(
            OpenJournal journal,
            Clock clock,
            Scheduler scheduler,
            Executor callbacks,
            WakeControl control,
            Consumer<String> wake) {
        this.control = control;
        this.journal = journal;
        this.clock = clock;
        this.scheduler = scheduler;
        this.callbacks = callbacks;
        this.wake = wake;
    }

    /** Starts polling, beginning with the actors that are already due. */
    public void begin() {
        if (journal.wakesActors()) {
            expect(Long.MIN_VALUE);
            control.whenOpen(this::resume);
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
            waitForNext();
        }
    }

    private synchronized void resume() {
        waitForNext();
    }

    private void waitForNext() {
        var waiting = timer;
        if (waiting != null) {
            waiting.cancel();
            timer = null;
        }
        if (!isStopped && !isAsking && control.isOpen() && nextMillis != WakeTime.NEVER) {
            long now = clock.wallMillis();
            long millis = nextMillis <= now ? 0 : Math.min(nextMillis - now, MAX_WAIT_MILLIS);
            timer = scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(millis), this::look);
        }
    }

    private void look() {
        control.observeClock();
        long now = clock.wallMillis();
        synchronized (this) {
            if (isStopped || isAsking) {
                return;
            } else if (nextMillis > now) {
                waitForNext();
                return;
            }
            isAsking = true;
            nextMillis = WakeTime.NEVER;
        }
        var unused = journal.due(now, now + AGAIN_MILLIS, MAX_AT_ONCE)
                .whenCompleteAsync((due, failure) -> told(due, now), callbacks);
    }

    private void told(@Nullable Due due, long now) {
        try {
            if (due != null) {
                due.keys().forEach(wake);
            }
        } finally {
            synchronized (this) {
                isAsking = false;
                // A journal that can't be read has already reported its failure to the actors that write to it.
                nextMillis = Math.min(nextMillis, due == null ? now + AGAIN_MILLIS : due.nextMillis());
                waitForNext();
            }
        }
    }

    public synchronized void stop() {
        isStopped = true;
        waitForNext();
    }
}
