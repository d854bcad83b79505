package dev.casty.runtime.effects;

import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.host.DeliveryNumber;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.telemetry.ObservedMessage;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One transmission of a delivery. The first attempt is an {@link Effect} of the handler, so that the thread that learns
 * of the commit can send it without giving the sender a turn. The outcome is processed in the sender's turn.
 */
final class Attempt implements Effect, DeliveredMessage.Sender, Runnable {
    final Destination destination;
    final PendingDelivery delivery;
    final int round;
    final long startNanos;

    private final Sender sender;
    private @Nullable DeliveredMessage message;
    private @Nullable Result result;
    /** Passes the result on to the sender's next activation. */
    private @Nullable CompletableFuture<Result> heir;

    /**
     * The outcome of an attempt.
     *
     * @param reply what the receiver's handler has returned
     * @param failure null if the receiver has handled the delivery
     * @param isPermanent whether the receiver has declared the failure not worth retrying
     */
    record Result(@Nullable Object reply, @Nullable Throwable failure, boolean isPermanent) {
        private static final Result HANDLED = new Result(null, null, false);
    }

    Attempt(Sender sender, Destination destination, PendingDelivery delivery, long startNanos) {
        this.startNanos = startNanos;
        this.sender = sender;
        this.destination = destination;
        this.delivery = delivery;
        round = destination.channel.round();
    }

    /** Wraps the message for this attempt. An earlier attempt may still be using its own wrapper. */
    Attempt carrying(Object content, Activation activation) {
        var entry = delivery.entry;
        var number = new DeliveryNumber(
                entry.sequence().id(),
                entry.number(),
                destination.channel.predecessorOf(delivery),
                activation.generation);
        var receiver = destination.receiver;
        var own = ObservedMessage.after(content, receiver, ObservedMessage.plain(content));
        message = new DeliveredMessage(own, receiver, number, activation.system.events(), this);
        return this;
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
            end(new Result(null, cause, false));
        }
    }

    /** A delivery never waits for mailbox capacity, so any thread may send it to a local actor. */
    @Override
    public boolean needsNoTurn() {
        return destination.receiver instanceof HostedActor;
    }

    @Override
    public void told(DeliveredMessage delivered, @Nullable Object reply, @Nullable Throwable failure) {
        end(reply == null && failure == null ? Result.HANDLED : new Result(reply, failure, delivered.isPermanent()));
    }

    /** Thread-safe. */
    void end(Result outcome) {
        result = outcome;
        sender.runInTurn(this);
    }

    @Override
    public void run() {
        var outcome = Objects.requireNonNull(result, "result");
        sender.attemptEnded(this, outcome);
        if (heir != null) {
            heir.complete(outcome);
        }
    }

    /** Returns a future of the outcome for the next activation. Must be called before the outcome is processed. */
    CompletableFuture<Result> bequeath() {
        heir = new CompletableFuture<>();
        return heir;
    }

    /** Withdraws the message, if it is still waiting in this process. */
    void withdraw() {
        if (message != null) {
            message.withdraw();
        }
    }
}
