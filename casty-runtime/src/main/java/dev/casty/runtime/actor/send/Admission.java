package dev.casty.runtime.actor.send;

import dev.casty.AskCycleException;
import dev.casty.Mailbox;
import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.AskWait;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.LocalDeadlockDetector;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.ask.WaitingActor;
import dev.casty.runtime.actor.mailbox.BoundedQueue;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Runner;
import org.jspecify.annotations.Nullable;

/**
 * Applies a bounded mailbox's overflow policy to an incoming message: it fails the send, drops the oldest message, or
 * blocks the sender. Runs on the sender's thread.
 */
public record Admission(ReceivingCell cell, BoundedQueue queue, Mailbox.WhenFull whenFull) {
    /** The interval at which a blocked sender checks whether the actor has stopped. */
    private static final long STOP_CHECK_NANOS = 100_000_000;

    /** Returns whether the element was enqueued. If not, it was rejected, has timed out, or is a deferred delivery. */
    public boolean offer(Object element) {
        if (element instanceof Ask ask && ask.message() instanceof RuntimeRequest) {
            cell.enqueue(element); // it must not evict a message
            return false;
        }
        if (element instanceof DeliveredMessage delivery && whenFull != Mailbox.WhenFull.FAIL) {
            return offerDelivery(delivery);
        }
        return switch (whenFull) {
            case FAIL -> {
                if (!queue.offer(element)) {
                    throw new MailboxFullException(fullMessage(element));
                }
                yield true;
            }
            case DROP_OLDEST -> {
                var dropped = queue.pushEvicting(element, Admission::mayBeDropped);
                if (dropped != null) {
                    drop(dropped);
                }
                yield true;
            }
            case BLOCK -> Runner.currentTask() == cell ? offerToSelf(element) : offerWaiting(element);
        };
    }

    /** A delivery never blocks its sender, and never evicts another delivery, which might be its predecessor. */
    private boolean offerDelivery(DeliveredMessage delivery) {
        if (whenFull == Mailbox.WhenFull.BLOCK) {
            return queue.offerOrWait(delivery, () -> cell.deliver(delivery));
        } else if (!queue.offer(delivery)) {
            var dropped = queue.replaceOldest(delivery, Admission::mayBeDropped);
            if (dropped == null) {
                throw new MailboxFullException(fullMessage(delivery));
            }
            drop(dropped);
        }
        return true;
    }

    /** Deliveries and the runtime's own messages are never dropped. */
    private static boolean mayBeDropped(Object element) {
        return (element instanceof Ask && !(element instanceof DeliveredMessage))
                || element instanceof ObservedMessage
                || !(element instanceof Envelope);
    }

    private void drop(Object element) {
        if (element instanceof Ask ask) {
            var text = fullMessage(ask);
            ask.fail(() -> new MailboxFullException(text));
        } else {
            cell.deadLetter(element, "newer messages pushed it out of a mailbox of " + queue.capacity());
        }
    }

    private boolean offerToSelf(Object element) {
        if (!queue.offer(element)) {
            throw new MailboxFullException(
                    fullMessage(element) + "; the sender is the actor itself, so blocking would deadlock");
        }
        return true;
    }

    private boolean offerWaiting(Object element) {
        while (!cell.isStopped()) {
            var waiter = new SpaceWaiter(Thread.currentThread(), dispatcher());
            if (queue.offerOrWait(element, waiter)) {
                return true;
            }
            if (!awaitSpaceAsActor(element, waiter)) {
                return false;
            }
            if (waiter.signaled && cell.isStopped()) {
                queue.cancelWait(waiter); // passes the wake-up on: a waiting delivery doesn't poll for the stop
            }
        }
        cell.reject(element);
        return false;
    }

    /** Publishes the wait if the sender is an actor, unless it is part of the wait for a blocking ask's reply. */
    private boolean awaitSpaceAsActor(Object element, SpaceWaiter waiter) {
        if (!(Runner.currentTask() instanceof WaitingActor sender) || sender.currentWait() instanceof AskWait) {
            return awaitSpace(element, waiter, null);
        }
        var wait = new SpaceWait(sender, cell, queue, element);
        var previous = sender.beginWait(wait);
        try {
            return awaitSpace(element, waiter, wait);
        } finally {
            wait.end();
            sender.endWait(previous);
        }
    }

    /** Returns false if the ask times out or fails before there is space. */
    private boolean awaitSpace(Object element, SpaceWaiter waiter, @Nullable SpaceWait wait) {
        while (!waiter.signaled && !cell.isStopped()) {
            var deadlock = wait == null ? null : findDeadlock(wait);
            if (deadlock != null) {
                queue.cancelWait(waiter);
                rejectAsDeadlocked(element, deadlock);
                return false;
            }
            long remaining = element instanceof Ask ask ? ask.nanosLeft() : Long.MAX_VALUE;
            if (remaining <= 0) {
                queue.cancelWait(waiter);
                return false;
            }
            if (Thread.currentThread().isInterrupted()) {
                queue.cancelWait(waiter);
                throw new MailboxFullException(
                        fullMessage(element) + "; the sender was interrupted while it waited for space");
            }
            dispatcher().park(Math.min(remaining, STOP_CHECK_NANOS));
        }
        if (!waiter.signaled) {
            queue.cancelWait(waiter);
        }
        return true;
    }

    /** Repeated while the sender waits, because another sender may refill the mailbox and thereby close a cycle. */
    private static @Nullable String findDeadlock(SpaceWait wait) {
        LocalDeadlockDetector.breakCycles(wait);
        return wait.deadlock();
    }

    private void rejectAsDeadlocked(Object element, String deadlock) {
        if (!(element instanceof Ask ask)) {
            throw new MailboxFullException(fullMessage(element) + "; " + deadlock);
        }
        ask.fail(() -> new AskCycleException(deadlock, false));
    }

    private Dispatcher dispatcher() {
        return cell.environment().dispatcher();
    }

    private String fullMessage(Object element) {
        var message = element instanceof Envelope envelope ? envelope.message() : element;
        return cell.path() + " can't accept " + Descriptions.name(message) + ": its mailbox is full (capacity "
                + queue.capacity() + ")";
    }

    /** The callback that unparks a blocked sender. */
    private static final class SpaceWaiter implements Runnable {
        private final Thread sender;
        private final Dispatcher dispatcher;
        private volatile boolean signaled;

        SpaceWaiter(Thread sender, Dispatcher dispatcher) {
            this.sender = sender;
            this.dispatcher = dispatcher;
        }

        @Override
        public void run() {
            signaled = true;
            dispatcher.unpark(sender);
        }
    }
}
