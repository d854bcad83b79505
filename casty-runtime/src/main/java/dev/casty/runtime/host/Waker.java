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
 * Asks a journal for actors that want to be woken, and has them woken, some at a time. Does nothing while nobody is to be woken. Any thread.
 *
 * <p>The wall clock says who is due. The wait for that is by the monotonic clock, and short, since the other one may jump meanwhile.
 */
public final class Waker {
    /** After this time the journal tells an actor again that has not changed. */
    public static final long AGAIN_MILLIS = 5_000;

    /** How many actors are woken before the journal is asked for the next. They are read by then. */
    private static final int MAX_AT_ONCE = 256;
    /** So late is noticed at most that the wall clock has jumped. */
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
     * Of one journal.
     *
     * @param callbacks where {@code wake} runs
     * @param wake wakes the actor of a key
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

    /** Begins with those that are due already. */
    public void begin() {
        if (journal.wakesActors()) {
            expect(Long.MIN_VALUE);
            control.whenOpen(this::resume);
        }
    }

    /** An entry is on its way to the journal that says when an actor is to be woken. */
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
                // A journal that can't be read has told its failure to those who write.
                nextMillis = Math.min(nextMillis, due == null ? now + AGAIN_MILLIS : due.nextMillis());
                waitForNext();
            }
        }
    }

    /** Wakes nobody any more. */
    public synchronized void stop() {
        isStopped = true;
        waitForNext();
    }
}
