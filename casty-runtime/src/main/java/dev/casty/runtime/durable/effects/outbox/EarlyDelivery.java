package dev.casty.runtime.durable.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A delivery of an actor to itself that is handled before it is durable, so that both changes usually share a commit.
 * The handler must have no effect without its own commit, which follows that of the delivery.
 *
 * <p>The delivery is confirmed in the handler's change and never sent, so it needs no mark. It stays in its channel
 * until then, and takes the ordinary way if this message is discarded or fails. Confined to the actor's thread.
 */
final class EarlyDelivery extends EffectMessage {
    private final EffectContext activation;
    private final OutboxSender sender;
    private final StashedEffects stashed;
    private final Destination destination;
    private final PendingDelivery delivery;

    EarlyDelivery(
            EffectContext activation,
            OutboxSender sender,
            StashedEffects stashed,
            Destination destination,
            PendingDelivery delivery) {
        super(Objects.requireNonNull(delivery.content, "content"));
        this.activation = activation;
        this.sender = sender;
        this.stashed = stashed;
        this.destination = destination;
        this.delivery = delivery;
    }

    /** Queues this message, unless it would overtake another one. Called between two messages. */
    void offer() {
        if (isUnsentHead()
                && activation.host.status() == EffectHost.Status.RUNNING
                && !activation.host.hasMessages()
                && !(activation.parts.hasStash() && !activation.parts.stash().isEmpty())) {
            var observed = observed();
            if (observed != null) {
                observed.markEnqueued();
            }
            activation.host.enqueueFirst(this);
        }
    }

    private boolean isUnsentHead() {
        return destination.channel.head() == delivery
                && !delivery.isCommitted
                && !destination.channel.isBackingOff()
                && !destination.mayHaveCopies(activation);
    }

    /** The channel skips a handled delivery, should its commit be noticed while the handler runs. */
    @Override
    public boolean begin() {
        boolean begins = activation.isCurrent() && isUnsentHead();
        delivery.isHandled |= begins;
        return begins;
    }

    @Override
    public void complete(@Nullable Object result) {
        activation.parts.outbox().confirmWithChange(delivery.entry);
    }

    @Override
    public EffectMessage stash() {
        var kept = stashed.add(
                delivery.entry.id(), false, content(), sender.terms().of(destination, delivery));
        complete(null);
        return kept;
    }

    @Override
    public void afterCommit() {
        if (activation.isCurrent()) {
            sender.handledEarly(destination, delivery);
        }
    }

    @Override
    public void failed(Throwable cause) {
        delivery.isHandled = false;
        if (activation.isCurrent()) {
            var text = activation.path + " failed while handling " + Descriptions.name(message()) + ": "
                    + Descriptions.describe(cause);
            sender.failedEarly(
                    destination,
                    delivery,
                    cause instanceof UnhandledMessageException ? cause : new ActorFailedException(text, cause));
        }
    }

    @Override
    public Optional<String> deliveryId() {
        return Optional.of(delivery.entry.id());
    }
}
