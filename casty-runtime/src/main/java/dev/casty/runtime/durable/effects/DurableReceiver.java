package dev.casty.runtime.durable.effects;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.DeferredSequences;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.DeduplicationTable;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Accepts each delivery to a durable actor exactly once and in order. Confined to the actor's thread. */
final class DurableReceiver {
    private final Activation activation;
    private final DeduplicationTable marks;
    private final StashedEffects stashed;
    private final DeferredSequences deferred;
    private final ActivationTimer expiry;

    DurableReceiver(Activation activation, StashedEffects stashed) {
        this.activation = activation;
        this.stashed = stashed;
        marks = activation.parts.marks();
        deferred = activation.system.deferredSequences;
        expiry = ActivationTimer.approximate(activation, this::removeExpiredMarks);
    }

    /** Returns the message to handle, or null if the delivery has been answered without a handler. */
    @Nullable
    Input receive(DeliveredMessage delivered) {
        long last = marks.last(delivered.sequence());
        if (delivered.delivery().crossesGenerations(activation.generation())) {
            delivered.rejectAsOfOtherGeneration();
        } else if (delivered.isClosing()) {
            close(delivered);
        } else if (delivered.number() <= last) {
            activation.whenDurable(delivered.replyEffect(null));
        } else if (delivered.number() <= marks.givenUp(delivered.sequence())) {
            activation.whenDurable(givenUp(delivered));
        } else if (delivered.delivery().isGivenUp()) {
            marks.giveUp(delivered.sequence(), delivered.number());
            activation.writeRefusal(givenUp(delivered));
        } else if (stashed.isEarly(delivered, last)) {
            delivered.rejectAsEarly();
        } else if (delivered.delivery().isToExisting() && !activation.persistence.exists()) {
            // After earlier changes, because a deletion that isn't durable yet may still be undone.
            activation.whenDurable(HeldReply.failure(
                    delivered, OutcomeCodec.missing(activation.path + ", and deliverToExisting doesn't create it")));
        } else {
            if (deferred.contains(delivered.sequence()) && !activation.bookkeeping.isInRegularUse()) {
                deferred.remove(delivered.sequence()); // a late closing might have to reactivate this actor
            }
            if (delivered.previous() < 0) { // an operator has resent it
                new AskNotes(activation.parts, delivered.delivery().id()).renewRefusedRequest("r" + delivered.number());
            }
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
        boolean hadNotes = activation.parts.closeSequence(
                position.sequence(), position.mayHaveCopies(activation.generation()), activation.wallMillis());
        if (hadNotes) {
            activation.writeRefusal(null);
        }
        if (!marks.hasUnwritten()) {
            activation.whenDurable(request.replyEffect(null));
            return;
        }
        activation.bookkeeping.replyWhenDurable(request.replyEffect(null), deferred.contains(position.sequence()));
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

    private final class Incoming extends ReceivedEffect {
        private final DeliveredMessage delivered;

        Incoming(DeliveredMessage delivered) {
            super(DurableReceiver.this.activation, delivered);
            this.delivered = delivered;
        }

        @Override
        public Way way() {
            return Way.EFFECT;
        }

        @Override
        public void refuseWith(Receiver actor, Throwable cause) {
            activation.reportRefused(message(), cause);
        }

        @Override
        public Object stash(Object element) {
            var terms =
                    Objects.requireNonNullElseGet(delivered.delivery().terms(), () -> stashed.assumedTerms(message()));
            return stashed.add(
                    delivered.delivery().id(), false, Objects.requireNonNullElse(observed(), message()), terms);
        }

        @Override
        public boolean hasPlaceInStash() {
            return false;
        }

        @Override
        public void complete(Receiver actor, Ending ending) {
            if (ending instanceof Ending.Returned) {
                marks.mark(delivered.sequence(), delivered.number());
                activation.hold(delivered.replyEffect(null));
            }
            if (ending instanceof Ending.Replied(var result) && result != null) {
                activation.system.discardedResult(activation.type(), message());
            }
        }

        @Override
        public void ended(Receiver actor, Ending ending) {
            var failure = ending.failure();
            if (ending instanceof Ending.Refused(var refusal)) {
                delivered.markRefused();
                delivered.notifyListenersOfRefusal(refusal);
                // The refusal is final and depends on the state, so it waits for earlier changes like a reply.
                activation.whenDurable(HeldReply.refusal(delivered, refusal));
            } else if (failure != null) {
                delivered.fail(failureOf(actor, failure));
            }
        }
    }
}
