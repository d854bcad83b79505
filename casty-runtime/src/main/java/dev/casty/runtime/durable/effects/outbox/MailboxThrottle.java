package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectContext;
import java.util.function.BooleanSupplier;

/**
 * Pauses and resumes a sender's mailbox as its {@link DeliveryBackpressure} decides. Confined to the actor's thread.
 */
final class MailboxThrottle {
    private final EffectContext activation;
    private final BooleanSupplier hasQueuedReplies;
    private final DeliveryBackpressure backpressure = new DeliveryBackpressure();
    private final ActivationTimer stall;
    private final boolean isExempt;

    MailboxThrottle(EffectContext activation, BooleanSupplier hasQueuedReplies) {
        this.activation = activation;
        this.hasQueuedReplies = hasQueuedReplies;
        stall = new ActivationTimer(activation, this::checkForStall);
        isExempt = DeliveryBacklog.SelfLimiting.class.isAssignableFrom(
                activation.type().actorClass());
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
        activation.host.enqueueLast(new Barrier(() -> activation.runInTurn(this::drained)));
        update();
    }

    private void drained() {
        backpressure.drained(backlog());
        update();
    }
}
