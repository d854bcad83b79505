package dev.casty.runtime.durable.effects.outbox;

import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import java.util.function.BooleanSupplier;

/**
 * Bounds a sender's backlog: pauses and resumes its mailbox as its {@link DeliveryBackpressure} decides, and rejects deliveries
 * behind one that is stuck. Confined to the actor's thread.
 */
final class MailboxThrottle {
    /** A backlog takes several times its size while it is read or written as a snapshot. */
    private static final long MAX_STUCK_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private final Activation activation;
    private final BooleanSupplier hasQueuedReplies;
    private final DeliveryBackpressure backpressure = new DeliveryBackpressure();
    private final ActivationTimer stall;
    private final boolean isExempt;

    MailboxThrottle(Activation activation, BooleanSupplier hasQueuedReplies) {
        this.activation = activation;
        this.hasQueuedReplies = hasQueuedReplies;
        stall = new ActivationTimer(activation, this::checkForStall);
        isExempt = activation.isRelay();
    }

    /** Called whenever the number of pending deliveries or queued replies may have changed. */
    void update() {
        int pending = backlog();
        if (isExempt || backpressure.canSkipUpdate(pending)) {
            return;
        }
        backpressure.update(pending, activation.nanoTime());
        if (activation.isThrottled && !backpressure.isHolding()) {
            activation.host.wake(); // reminders may have fallen due meanwhile
        }
        activation.isThrottled = backpressure.isHolding();
        activation.host.setThrottled(backpressure.isHolding() && !hasQueuedReplies.getAsBoolean());
        if (backpressure.isHolding() && !stall.isSet()) {
            stall.setWithin(DeliveryBackpressure.STALL_NANOS);
        }
    }

    /** Backpressure only slows a sender down, which is not enough behind a delivery that fails forever. */
    void requireRoom(Destination destination) {
        var head = activation.parts.outbox().pendingBytes() > MAX_STUCK_BYTES ? destination.channel.head() : null;
        if (head != null && activation.failures.isFailing(head.entry.id())) {
            throw new MailboxFullException(activation.path + " can't deliver more to " + destination.receiver.path()
                    + ": a delivery keeps failing, and the backlog has reached " + (MAX_STUCK_BYTES >> 20)
                    + " MiB, a sixteenth of the heap");
        }
    }

    private int backlog() {
        var outbox = activation.parts.outbox();
        return DeliveryBackpressure.backlogOf(outbox.pending(), outbox.pendingBytes());
    }

    void progressed() {
        if (backpressure.isHolding()) {
            backpressure.progressed(activation.nanoTime());
        }
    }

    private void checkForStall() {
        long left = backpressure.nanosUntilStall(activation.nanoTime());
        if (!backpressure.isHolding()) {
            return;
        } else if (left > 0) {
            stall.setWithin(left);
            return;
        }
        backpressure.beginDraining();
        activation.host.enqueueLast(new Barrier(() -> activation.runBetweenMessages(this::drained)));
        update();
    }

    private void drained() {
        backpressure.drained(backlog());
        update();
    }
}
