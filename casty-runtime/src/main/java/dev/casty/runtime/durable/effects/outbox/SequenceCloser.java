package dev.casty.runtime.durable.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.retry.AttemptHistory;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.parts.DeliverySequence;
import org.jspecify.annotations.Nullable;

/**
 * Closes delivery sequences that have no more pending deliveries, so that neither side has to remember them. First the
 * sender commits the last confirmation, then the receiver records that nothing more will follow, and finally the sender
 * removes the sequence. Confined to the actor's thread.
 */
final class SequenceCloser {
    /** About three days. */
    private static final int MAX_ATTEMPTS = 10_000;
    /** About an hour, for a receiver that is known to be gone. */
    private static final int MAX_ATTEMPTS_IF_GONE = 150;

    private final EffectContext activation;
    private int inProgress;

    SequenceCloser(EffectContext activation) {
        this.activation = activation;
    }

    boolean isIdle() {
        return inProgress == 0;
    }

    /** Closes a sequence whose confirmations are all durable. */
    void close(DeliverySequence sequence, Destination destination) {
        inProgress++;
        new Closing(sequence, destination).send(destination.receiver);
    }

    private final class Closing {
        private final DeliverySequence sequence;
        private final Destination destination;
        private AttemptHistory attempts = AttemptHistory.none(activation.nanoTime());

        Closing(DeliverySequence sequence, Destination destination) {
            this.sequence = sequence;
            this.destination = destination;
        }

        /** The request is sent as the last delivery with the number 0, because every version can decode that. */
        void send(ActorEndpoint receiver) {
            var carrier = carrier();
            if (carrier == null) {
                finish();
                return;
            }
            new DeliveredMessage(
                            carrier,
                            receiver,
                            DeliveryPosition.closing(sequence.id(), activation.generation),
                            activation.system.events(),
                            (message, reply, failure) -> activation.runInTurn(() -> answered(receiver, failure)))
                    .withTag(isCarriedByCall() ? RequestTag.WITHDRAWAL : null)
                    .transmit();
        }

        /** A node that predates deliveries would handle an untagged carrier as a message. */
        private boolean isCarriedByCall() {
            var last = sequence.lastConfirmed();
            return last != null && last.message().isCall();
        }

        private @Nullable Object carrier() {
            var last = sequence.lastConfirmed();
            try {
                return last == null ? null : last.message().decode(destination.type, activation.host.surroundings());
            } catch (RuntimeException undecodable) {
                return null;
            }
        }

        private void answered(ActorEndpoint receiver, @Nullable Throwable failure) {
            boolean isGone = failure instanceof ActorStoppedException || failure instanceof ActorFailedException;
            if (failure == null
                    || !destination.channel.isPipelined()
                    || attempts.misses() >= (isGone ? MAX_ATTEMPTS_IF_GONE : MAX_ATTEMPTS)) {
                finish();
                return;
            }
            attempts = attempts.missed(activation.nanoTime(), activation.system.random());
            new ActivationTimer(activation, () -> retry(receiver, isGone))
                    .setWithin(attempts.waitNanos(activation.nanoTime()));
        }

        private void retry(ActorEndpoint receiver, boolean isGone) {
            if (isGone) {
                activation
                        .host
                        .receivers()
                        .locateForBookkeeping(
                                receiver,
                                destination.type,
                                sequence.storedSpec(),
                                found -> activation.runInTurn(() -> send(found)));
            } else {
                send(receiver);
            }
        }

        /** The last closing commits, so that the journal's wake time is reset. */
        private void finish() {
            activation.parts.outbox().close(sequence);
            if (--inProgress == 0) {
                activation.commit();
            }
        }
    }
}
