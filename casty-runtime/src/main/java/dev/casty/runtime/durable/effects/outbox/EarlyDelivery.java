package dev.casty.runtime.durable.effects.outbox;

import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.context.InboxItem;
import java.util.Objects;
import java.util.Optional;

/**
 * A delivery of an actor to itself that is handled before it is durable, so that both changes usually share a commit.
 * The handler must have no effect without its own commit, which follows that of the delivery.
 *
 * <p>The delivery is confirmed in the handler's change and never sent, so it needs no mark. It stays in its channel
 * until then, and takes the ordinary way if this message is discarded or fails. Confined to the actor's thread.
 */
final class EarlyDelivery extends InboxItem {
    private final OutboxSender sender;
    private final Destination destination;
    private final PendingDelivery delivery;

    EarlyDelivery(OutboxSender sender, Destination destination, PendingDelivery delivery) {
        super(sender.activation, delivery, Objects.requireNonNull(delivery.content, "content"));
        this.sender = sender;
        this.destination = destination;
        this.delivery = delivery;
    }

    /** Queues this message, unless it would overtake another one. Called between two messages. */
    void offer() {
        if (isPending()
                && activation.host.status() == EffectHost.Status.RUNNING
                && !activation.host.hasMessages()
                && !(activation.parts.hasStash() && !activation.parts.stash().isEmpty())) {
            var observed = observed();
            if (observed != null) {
                observed.markEnqueued();
            }
            activation.inbox.offer(this);
        }
    }

    @Override
    protected Subject subject() {
        return Subject.of(delivery.entry, activation.path, activation.type());
    }

    @Override
    protected boolean waitsHere() {
        return false;
    }

    @Override
    protected boolean isPending() {
        return destination.channel.head() == delivery
                && !delivery.isCommitted
                && !destination.channel.isBackingOff()
                && !destination.mayHaveCopies(activation);
    }

    /** The channel skips a handled delivery, should its commit be noticed while the handler runs. */
    @Override
    public boolean admit() {
        boolean begins = super.admit();
        delivery.isHandled |= begins;
        return begins;
    }

    @Override
    protected void consume() {
        activation.parts.outbox().confirmWithChange(delivery.entry);
    }

    @Override
    public Object stash(Object element) {
        var kept = sender.stashed.add(delivery.entry.id(), false, content, sender.terms.of(destination, delivery));
        consume();
        return kept;
    }

    @Override
    protected void handled() {
        sender.removeHead(destination, delivery, false);
        sender.sendNext(destination);
        sender.throttle.update();
    }

    @Override
    protected void failed(Throwable cause, boolean isRefusal) {
        delivery.isHandled = false;
        var failure = cause instanceof UnhandledMessageException
                ? cause
                : activation.turn.actor().failureFor(cause).toException();
        sender.retries.failed(destination, delivery, new AttemptOutcome.Failed(failure, false), true);
        sender.advance(destination);
    }

    @Override
    public Optional<String> deliveryId() {
        return Optional.of(delivery.entry.id());
    }
}
