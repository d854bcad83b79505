package dev.casty.runtime.durable.effects;

import dev.casty.ActorFailedException;
import dev.casty.UnhandledMessageException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.runtime.durable.parts.DeduplicationTable;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Accepts each delivery to a durable actor exactly once and in order. Confined to the actor's thread. */
final class DurableReceiver {
    private final EffectContext activation;
    private final DeduplicationTable marks;
    private final StashedEffects stashed;
    private final ActivationTimer expiry;

    DurableReceiver(EffectContext activation, StashedEffects stashed) {
        this.activation = activation;
        this.stashed = stashed;
        marks = activation.parts.marks();
        expiry = ActivationTimer.approximate(activation, this::removeExpiredMarks);
    }

    /** Returns the message to handle, or null if the delivery has been answered without a handler. */
    @Nullable
    EffectMessage receive(DeliveredMessage delivered) {
        long last = marks.last(delivered.sequence());
        if (delivered.delivery().crossesGenerations(activation.generation())) {
            delivered.rejectAsOfOtherGeneration();
        } else if (delivered.isClosing()) {
            close(delivered);
        } else if (delivered.number() <= last) {
            activation.host.persistence().effects().whenDurable(delivered.replyEffect(null));
        } else if (delivered.number() <= marks.givenUp(delivered.sequence())) {
            activation.host.persistence().effects().whenDurable(givenUp(delivered));
        } else if (delivered.delivery().isGivenUp()) {
            marks.giveUp(delivered.sequence(), delivered.number());
            activation.commitRefusal(givenUp(delivered));
        } else if (delivered.previous() > last || stashed.holdsBack(delivered.delivery())) {
            delivered.rejectAsEarly();
        } else if (delivered.delivery().isToExisting()
                && !activation.host.persistence().exists()) {
            // After earlier changes, because a deletion that isn't durable yet may still be undone.
            activation
                    .host
                    .persistence()
                    .effects()
                    .whenDurable(HeldReply.failure(
                            delivered,
                            OutcomeCodec.missing(activation.path + ", and deliverToExisting doesn't create it")));
        } else {
            return new Incoming(delivered);
        }
        return null;
    }

    /**
     * The sender forgets the sequence when it has the answer, so an answer before the closing is durable could leave
     * the mark open forever. That also holds for a repeated request, whose first copy may still be unwritten.
     */
    private void close(DeliveredMessage request) {
        var position = request.delivery();
        activation.parts.closeSequence(
                position.sequence(), position.mayHaveCopies(activation.generation()), activation.wallMillis());
        if (!marks.hasUnwritten()) {
            activation.host.persistence().effects().whenDurable(request.replyEffect(null));
            return;
        }
        activation.bookkeeping.replyWhenDurable(request.replyEffect(null));
        if (!position.mayWait()) {
            activation.bookkeeping.flush();
        }
        scheduleExpiry();
    }

    private static HeldReply givenUp(DeliveredMessage delivered) {
        return HeldReply.failure(
                delivered, OutcomeCodec.givenUp(delivered.delivery().id()));
    }

    void removeExpiredMarks() {
        if (marks.removeExpired(activation.wallMillis())) {
            activation.bookkeeping.writeLater();
        }
        scheduleExpiry();
    }

    private void scheduleExpiry() {
        long next = marks.nextExpiryMillis();
        if (next != WakeTime.NEVER) {
            long millis = Math.clamp(next - activation.wallMillis(), 1_000, TimeUnit.HOURS.toMillis(1));
            expiry.setWithin(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    private final class Incoming extends EffectMessage {
        private final DeliveredMessage delivered;

        Incoming(DeliveredMessage delivered) {
            super(Objects.requireNonNullElse(delivered.observed(), delivered.message()));
            this.delivered = delivered;
        }

        @Override
        public boolean begin() {
            return true;
        }

        @Override
        public void complete(@Nullable Object result) {
            marks.mark(delivered.sequence(), delivered.number());
            activation.hold(delivered.replyEffect(null));
            if (result != null) {
                activation.system.discardedResult(activation.type(), message());
            }
        }

        @Override
        public EffectMessage stash() {
            var terms = delivered.delivery().terms();
            var kept = stashed.add(
                    delivered.delivery().id(),
                    false,
                    content(),
                    terms != null ? terms : stashed.assumedTerms(message()));
            complete(null);
            return kept;
        }

        @Override
        public void failed(Throwable cause) {
            var text = activation.path + " failed while handling " + Descriptions.name(message()) + ": "
                    + Descriptions.describe(cause);
            delivered.fail(() -> cause instanceof UnhandledMessageException unhandled
                    ? unhandled
                    : new ActorFailedException(text, cause));
        }

        /** The refusal is final and depends on the state, so it waits for earlier changes like a reply. */
        @Override
        public void refused(Throwable refusal) {
            delivered.markRefused();
            delivered.notifyListenersOfRefusal(refusal);
            activation.host.persistence().effects().whenDurable(HeldReply.refusal(delivered, refusal));
        }

        @Override
        public Optional<String> deliveryId() {
            return Optional.of(delivered.delivery().id());
        }
    }
}
