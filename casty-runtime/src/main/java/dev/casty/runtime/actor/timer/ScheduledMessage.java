package dev.casty.runtime.actor.timer;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.time.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * A message that enters an actor's mailbox after a delay. This object itself is the mailbox entry, so the message can
 * still be cancelled while it waits there.
 */
abstract class ScheduledMessage extends Envelope implements Cancellable, Runnable {
    private final ReceivingCell receiver;
    private final Object message;
    private volatile boolean cancelled;
    private volatile @Nullable Cancellable scheduled;

    ScheduledMessage(ReceivingCell receiver, Object message) {
        this.receiver = receiver;
        this.message = message;
    }

    /** Called on any thread when the delay has elapsed, unless the message was cancelled. */
    abstract void fire();

    final long now() {
        return receiver.environment().clock().nanoTime();
    }

    final void schedule(long delayNanos) {
        scheduled = startTimer(receiver.environment().scheduler(), delayNanos, this);
        if (cancelled) {
            unschedule();
        }
    }

    /** Called by the scheduler. The message is its own task, because every actor that can be passivated has one. */
    @Override
    public final void run() {
        if (!cancelled) {
            fire();
        }
    }

    Cancellable startTimer(Scheduler scheduler, long delayNanos, Runnable task) {
        return scheduler.schedule(delayNanos, task);
    }

    final void enqueue() {
        receiver.enqueue(this);
    }

    final boolean isCancelled() {
        return cancelled;
    }

    @Override
    public void cancel() {
        cancelled = true;
        unschedule();
    }

    private void unschedule() {
        var task = scheduled;
        if (task != null) {
            task.cancel();
        }
    }

    @Override
    public final Object message() {
        return message;
    }
}
