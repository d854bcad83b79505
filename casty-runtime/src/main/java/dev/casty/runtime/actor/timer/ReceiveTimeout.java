package dev.casty.runtime.actor.timer;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.time.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Sends a message to an actor whenever it has received no other message for a given time. Messages only record their
 * time instead of rescheduling the timer; when the timer fires too early, it waits for the remainder.
 */
public final class ReceiveTimeout extends ScheduledMessage {
    private final long timeoutNanos;
    private volatile long lastActivityNanos;

    private ReceiveTimeout(ReceivingCell receiver, Object message, long timeoutNanos) {
        super(receiver, message);
        this.timeoutNanos = timeoutNanos;
    }

    public static ReceiveTimeout start(ReceivingCell receiver, Object message, long timeoutNanos) {
        var timeout = new ReceiveTimeout(receiver, message, timeoutNanos);
        timeout.recordActivity();
        timeout.schedule(timeoutNanos);
        return timeout;
    }

    @Override
    Cancellable startTimer(Scheduler scheduler, long delayNanos, Runnable task) {
        return scheduler.scheduleApproximately(delayNanos, task);
    }

    @Override
    void fire() {
        long remaining = timeoutNanos - (now() - lastActivityNanos);
        if (remaining > 0) {
            schedule(remaining);
        } else {
            enqueue();
        }
    }

    public long lastActivityNanos() {
        return lastActivityNanos;
    }

    public void recordActivity() {
        lastActivityNanos = now();
    }

    /**
     * Restarts the timeout when the actor takes it from its mailbox. Returns false if it was cancelled, or if another
     * message was handled first.
     */
    public boolean consume() {
        if (isCancelled()) {
            return false;
        }
        boolean hasExpired = now() - lastActivityNanos >= timeoutNanos;
        recordActivity();
        schedule(timeoutNanos);
        return hasExpired;
    }

    /** Returns the message to handle after {@link #consume}. */
    public TimerMessage firing(@Nullable ObservedMessage observed) {
        return new TimerMessage(this, observed);
    }
}
