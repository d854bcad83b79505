package dev.casty.runtime.durable.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.retry.AttemptHistory;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.StoredMessage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes delivery sequences that have no more pending deliveries, so that neither side has to remember them. First the
 * sender commits the last confirmation, then the receiver records that nothing more will follow, and finally the sender
 * removes the sequence. Each step waits for the actor's next entry, unless the closing is urgent. Confined to the
 * actor's thread.
 */
final class SequenceCloser {
    /** About three days. */
    private static final int MAX_ATTEMPTS = 10_000;
    /** About an hour, for a receiver that is known to be gone. */
    private static final int MAX_ATTEMPTS_IF_GONE = 150;

    /** A sender is busy while it adds deliveries at shorter intervals. */
    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(7);

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Activation activation;
    private final Set<Closing> inProgress = new LinkedHashSet<>();
    /** The number of closings that don't wait for the next entry of either side. */
    private int urgent;

    private @Nullable Runnable onIdle;

    private boolean passivatesWhenDone;
    private long lastDeliveryNanos;
    private boolean isBusy;
    /** A closed sequence that is still in the outbox. */
    private @Nullable DeliverySequence last;

    SequenceCloser(Activation activation) {
        this.activation = activation;
        lastDeliveryNanos = activation.nanoTime() - BUSY_NANOS;
    }

    /** Whether every closing in progress can still be {@linkplain #hurry hurried}. */
    boolean isIdle() {
        return urgent == 0;
    }

    /** Runs a task once, on any thread, when the urgent closings have ended or a receiver has held them up for too long. */
    void whenIdle(Runnable task) {
        var idle = new CompletableFuture<Boolean>();
        var _ = idle.thenRun(task);
        onIdle = () -> idle.complete(true);
        activation.system.scheduler().schedule(isIdle() ? 0 : MAX_WAIT_NANOS, onIdle);
    }

    boolean isEmpty() {
        return inProgress.isEmpty();
    }

    /** Returns the task that closes a sequence, which must be run when all of its confirmations are durable. */
    Runnable prepare(DeliverySequence sequence, Destination destination, boolean isUrgent) {
        var closing = new Closing(sequence, destination);
        inProgress.add(closing);
        if (isUrgent) {
            closing.hurry();
        }
        return () -> closing.send(destination.receiver);
    }

    /** Closes a sequence to the actor itself, which needs no messages because one entry changes both sides. */
    void closeOwn(DeliverySequence sequence) {
        activation.parts.closeSequence(sequence.id(), false, activation.wallMillis());
        activation.parts.outbox().close(sequence);
    }

    /** Makes the closings in progress urgent. */
    void hurry() {
        List.copyOf(inProgress).forEach(Closing::hurry);
    }

    /** Makes the actor ask for its passivation when the last closing has ended, unless it adds a delivery before. */
    void passivateWhenDone() {
        passivatesWhenDone = true;
    }

    void deliveryAdded(long nowNanos) {
        forgetLast();
        passivatesWhenDone = false;
        isBusy = nowNanos - lastDeliveryNanos < BUSY_NANOS;
        lastDeliveryNanos = nowNanos;
    }

    /**
     * A busy sender keeps its last sequence until it has the next one. Its wake time would otherwise come and go, and
     * each time the database would have to update an index. After a crash, the sequence is simply closed again.
     */
    private void forget(DeliverySequence closed, boolean isUrgent) {
        var outbox = activation.parts.outbox();
        if (isBusy && !isUrgent && last == null && outbox.hasOneUnfinishedSequence()) {
            last = closed;
        } else {
            outbox.close(closed);
        }
    }

    /** Removes the closed sequence that a busy sender has kept. */
    void forgetLast() {
        isBusy = false;
        if (last != null) {
            activation.parts.outbox().close(last);
            last = null;
        }
    }

    void forgetLastUnlessBusy() {
        if (activation.nanoTime() - lastDeliveryNanos >= BUSY_NANOS) {
            forgetLast();
        }
    }

    private final class Closing {
        private final DeliverySequence sequence;
        private final Destination destination;
        private AttemptHistory attempts = AttemptHistory.none(activation.nanoTime());
        private boolean isUrgent;
        /** The latest request, until it is answered. */
        private @Nullable DeliveredMessage inFlight;

        Closing(DeliverySequence sequence, Destination destination) {
            this.sequence = sequence;
            this.destination = destination;
        }

        /** A receiver that holds back its answer gets the request again, which is idempotent. */
        void hurry() {
            if (!isUrgent) {
                isUrgent = true;
                urgent++;
                if (inFlight != null) {
                    send(inFlight.asked());
                }
            }
        }

        /**
         * The request is sent as the last delivery with the number 0, because the receiver can decode that. If that was
         * a call, it is tagged as a withdrawal.
         */
        void send(ActorEndpoint receiver) {
            var confirmed = sequence.lastConfirmed();
            var carrier = confirmed == null ? null : decode(confirmed.message());
            if (confirmed == null || carrier == null) {
                finish();
                return;
            }
            var position = DeliveryPosition.closing(
                    sequence.id(), activation.generation(), !isUrgent, destination.mayHaveCopies(activation));
            DeliveredMessage.Sender sender =
                    (request, outcome) -> activation.runBetweenMessages(() -> answered(request, outcome.cause()));
            inFlight = new DeliveredMessage(carrier, receiver, position, activation.system.events(), sender)
                    .withTag(confirmed.message().isCall() ? RequestTag.WITHDRAWAL : null);
            inFlight.transmit();
        }

        private @Nullable Object decode(StoredMessage carrier) {
            try {
                return carrier.decode(destination.type, activation.surroundings());
            } catch (RuntimeException undecodable) {
                return null;
            }
        }

        private void answered(DeliveredMessage request, @Nullable Throwable failure) {
            if (request != inFlight) {
                return;
            }
            inFlight = null;
            boolean isGone = failure instanceof ActorStoppedException || failure instanceof ActorFailedException;
            if (failure == null
                    || !destination.channel.isPipelined()
                    || attempts.misses() >= (isGone ? MAX_ATTEMPTS_IF_GONE : MAX_ATTEMPTS)) {
                finish();
                return;
            }
            attempts = attempts.missed(activation.nanoTime(), activation.system.random());
            new ActivationTimer(activation, () -> retry(request.asked(), isGone))
                    .setWithin(attempts.waitNanos(activation.nanoTime()));
        }

        private void retry(ActorEndpoint receiver, boolean isGone) {
            if (isGone) {
                activation.receivers.locateForBookkeeping(
                        receiver, destination.type, sequence.storedSpec(), activation.betweenMessages(this::send));
            } else {
                send(receiver);
            }
        }

        /** Only the last closing asks for an entry, which resets the journal's wake time. */
        private void finish() {
            inFlight = null;
            forget(sequence, isUrgent);
            inProgress.remove(this);
            urgent -= isUrgent ? 1 : 0;
            if (isIdle() && onIdle != null) {
                onIdle.run();
                onIdle = null;
            }
            if (inProgress.isEmpty() && passivatesWhenDone) {
                passivatesWhenDone = false;
                activation.bookkeeping.writeLater();
                activation.host.passivateIfIdle();
            } else if (isUrgent && urgent == 0 && !passivatesWhenDone) {
                activation.bookkeeping.flush();
            } else if (inProgress.isEmpty()) {
                activation.bookkeeping.writeLater();
            }
        }
    }
}
