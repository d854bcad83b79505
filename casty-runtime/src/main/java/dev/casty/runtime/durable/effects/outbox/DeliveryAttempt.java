package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.spi.SagaActor;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One transmission of a delivery. The first attempt is a {@link DeferredEffect} of the handler, so that the thread that
 * learns of the commit can send it without giving the sender a turn. The outcome is processed in the sender's turn.
 */
final class DeliveryAttempt implements DeferredEffect, DeliveredMessage.Sender, Runnable {
    final Destination destination;
    final PendingDelivery delivery;
    final int round;
    final long startNanos;

    private final OutboxSender sender;
    private @Nullable DeliveredMessage message;
    private @Nullable AttemptOutcome result;
    /** Passes the result on to the sender's next activation. */
    private @Nullable CompletableFuture<AttemptOutcome> handover;

    DeliveryAttempt(OutboxSender sender, Destination destination, PendingDelivery delivery, long startNanos) {
        this.startNanos = startNanos;
        this.sender = sender;
        this.destination = destination;
        this.delivery = delivery;
        round = destination.channel.round();
    }

    /** Wraps the message for this attempt. An earlier attempt may still be using its own wrapper. */
    DeliveryAttempt withContent(Object content) {
        var entry = delivery.entry;
        delivery.isLimited = destination.type.limit(ObservedMessage.unwrap(content)) != null;
        var number = new DeliveryPosition(
                entry.sequence().id(),
                entry.number(),
                destination.channel.predecessorOf(delivery),
                sender.activation.generation(),
                sender.terms.ofAttempt(destination, delivery),
                delivery.givingUpFor != null,
                delivery.isLimited ? sender.parking().offerFor(delivery) : null,
                lostMillis());
        var receiver = resolve(destination.receiver);
        var own = ObservedMessage.followUp(content, receiver, ObservedMessage.unwrap(content));
        message = new DeliveredMessage(own, receiver, number, sender.activation.system.events(), this)
                .withTag(entry.message().isCall() ? sender.calls().tagOf(entry, receiver) : null);
        var activation = sender.activation;
        if (!destination.channel.isPipelined()
                && activation.isSaga()
                && new SagaNotes(activation.parts).isGuess(entry.id())) {
            var undo = RepeatableTurn.ofUndo(activation.type().actorClass().getName(), activation.path);
            message.mark(new OriginMark(undo, false, 0), activation.system.clock());
        }
        return this;
    }

    /** A receiver that is not durable forgets its {@code once} asks in a crash. Only a saga stores when it made a call. */
    private long lostMillis() {
        var activation = sender.activation;
        boolean isRelevant = delivery.hasLostAttempt && !destination.channel.isPipelined() && activation.isSaga();
        var progress =
                isRelevant && activation.host.instance() instanceof SagaActor<?> saga ? saga.sagaProgress() : null;
        return progress == null
                ? 0
                : Math.max(
                        0, activation.wallMillis() - progress.status().since().toEpochMilli());
    }

    /** Addresses a keyed actor directly if it is in memory. Only an activation by key needs the sender's turn. */
    private static ActorEndpoint resolve(ActorEndpoint receiver) {
        var actor = receiver instanceof HostedPath path && path.isKeyed() ? path.resolve() : null;
        return actor == null ? receiver : actor;
    }

    /** Whether the lease has moved since the attempt was made, which is a reason for its receiver to reject it. */
    boolean isOfEarlierTenure() {
        return message != null && message.delivery().generation() != sender.activation.generation();
    }

    void send() {
        Objects.requireNonNull(message, "message").transmit();
    }

    @Override
    public void release() {
        delivery.isCommitted = true;
        send();
    }

    @Override
    public void refuse(String reason, Throwable cause) {
        if (delivery.entry.isRolledBack()) {
            destination.channel.rollBack(delivery);
        } else {
            end(new AttemptOutcome.Failed(cause, false));
        }
    }

    /** A delivery never waits for mailbox capacity, so any thread may send it to a local actor. */
    @Override
    public boolean mayReleaseOnAnyThread() {
        return message != null && message.asked() instanceof HostedActor;
    }

    /** An actor without a name exists only in this process. */
    @Override
    public boolean leavesToOtherInstance(DeliveredMessage delivered) {
        return delivered.asked().hasLastingPath() && sender.activation.leavesToOtherInstance();
    }

    @Override
    public void onOutcome(DeliveredMessage delivered, AttemptOutcome outcome) {
        end(outcome);
    }

    /** Thread-safe. The turn also runs after the activation has ended, since the next one may be waiting for it. */
    void end(AttemptOutcome outcome) {
        result = outcome;
        sender.activation.host.runBetweenMessages(false, this);
    }

    @Override
    public void run() {
        var outcome = Objects.requireNonNull(result, "result");
        sender.attemptEnded(this, outcome);
        if (handover != null) {
            handover.complete(outcome);
        }
    }

    /** Returns a future of the outcome for the next activation. Must be called before the outcome is processed. */
    CompletableFuture<AttemptOutcome> handOver() {
        handover = new CompletableFuture<>();
        return handover;
    }

    /** Withdraws the message, if it is still waiting in this process. */
    void withdraw() {
        if (message != null) {
            message.withdraw();
        }
    }
}
