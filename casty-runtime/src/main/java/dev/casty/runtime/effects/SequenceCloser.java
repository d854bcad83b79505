package dev.casty.runtime.effects;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.durable.Sequence;
import dev.casty.runtime.host.DeliveryNumber;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.retry.Attempts;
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

    private final Activation activation;
    private int inProgress;

    SequenceCloser(Activation activation) {
        this.activation = activation;
    }

    boolean isIdle() {
        return inProgress == 0;
    }

    /** Closes a sequence whose confirmations are all durable. */
    void close(Sequence sequence, Destination destination) {
        inProgress++;
        new Closing(sequence, destination).send(destination.receiver);
    }

    private final class Closing {
        private final Sequence sequence;
        private final Destination destination;
        private Attempts attempts = Attempts.none(activation.nanoTime());

        Closing(Sequence sequence, Destination destination) {
            this.sequence = sequence;
            this.destination = destination;
        }

        /** The request is sent as the last delivery with the number 0, because every version can decode that. */
        void send(Participant receiver) {
            var carrier = carrier();
            if (carrier == null) {
                finish();
                return;
            }
            new DeliveredMessage(
                            carrier,
                            receiver,
                            DeliveryNumber.closing(sequence.id(), activation.generation),
                            activation.system.events(),
                            (message, reply, failure) -> activation.runInTurn(() -> answered(receiver, failure)))
                    .transmit();
        }

        private @Nullable Object carrier() {
            var last = sequence.lastConfirmed();
            try {
                return last == null ? null : last.message().decode(destination.type, activation.host.surroundings());
            } catch (RuntimeException undecodable) {
                return null;
            }
        }

        private void answered(Participant receiver, @Nullable Throwable failure) {
            boolean isGone = failure instanceof ActorStoppedException || failure instanceof ActorFailedException;
            if (failure == null
                    || !destination.channel.isPipelined()
                    || attempts.misses() >= (isGone ? MAX_ATTEMPTS_IF_GONE : MAX_ATTEMPTS)) {
                finish();
                return;
            }
            attempts = attempts.missed(activation.nanoTime(), activation.system.random());
            new Alarm(activation, () -> retry(receiver, isGone)).setWithin(attempts.waitNanos(activation.nanoTime()));
        }

        private void retry(Participant receiver, boolean isGone) {
            if (isGone) {
                activation
                        .host
                        .receivers()
                        .locateForBookkeeping(
                                receiver,
                                destination.type,
                                sequence.recipe(),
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
