package dev.casty.runtime.durable.effects.outbox;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.telemetry.ActorInfo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hands the replies of non-durable receivers to the sender's handlers. A delivery is confirmed in the same journal
 * entry as its reply's handler. If that handler fails, it is retried with the same reply, and the call is not made
 * again. Confined to the actor's thread.
 */
final class DeliveryReplies {
    private final EffectContext activation;
    private final OutboxSender sender;
    private final StashedEffects stashed;
    private final ActivationTimer retry;
    /** The destinations whose head has a reply that is not queued: it is backing off, or the actor is restarting. */
    private final Set<Destination> waiting = new LinkedHashSet<>();

    private final Set<Destination> queued = new LinkedHashSet<>();

    DeliveryReplies(EffectContext activation, OutboxSender sender, StashedEffects stashed) {
        this.activation = activation;
        this.sender = sender;
        this.stashed = stashed;
        retry = new ActivationTimer(activation, this::offerAll);
    }

    /** Whether a returned value is a message for the sender. Any other value only confirms the delivery. */
    boolean accepts(Destination from, Object reply) {
        return !from.channel.isPipelined() && activation.type().messages().indexOf(reply.getClass()) >= 0;
    }

    /**
     * Whether a reply waits in front of the mailbox. It is handled in spite of backpressure, since it ends a delivery.
     */
    boolean areQueued() {
        return !queued.isEmpty();
    }

    void received(Destination from, PendingDelivery call, Object reply) {
        if (call.reply == null) {
            call.reply = reply;
            from.channel.backOff();
            if (from.retry != null) {
                from.retry.cancel();
            }
            offer(from);
        }
    }

    boolean isQueued(Destination from) {
        return queued.contains(from);
    }

    /** Forgets the reply to a delivery that has been dropped. */
    void forget(Destination from) {
        waiting.remove(from);
    }

    void restarted() {
        waiting.addAll(queued);
        queued.clear();
    }

    void offerAll() {
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(this::offer);
            sender.replyEnded();
        }
    }

    private void offer(Destination from) {
        var call = Objects.requireNonNull(from.channel.head(), "head");
        var reply = new Reply(from, call);
        long wait = activation.failures.waitNanos(reply.subject().key());
        waiting.remove(from);
        if (activation.parts.isOrphan(call.entry.sequence())) {
            reply.discard("the incarnation that made the call has been deleted");
        } else if (activation.host.status() == EffectHost.Status.DORMANT) {
            reply.keepForNextActivation();
        } else if (wait <= 0 && activation.canHandle()) {
            queued.add(from);
            activation.host.enqueueFirst(reply);
        } else {
            waiting.add(from);
            if (wait > 0) {
                retry.setWithin(wait);
            }
        }
    }

    private final class Reply extends EffectMessage {
        private final Destination from;
        private final PendingDelivery call;

        Reply(Destination from, PendingDelivery call) {
            super(ObservedMessage.followUp(
                    call.content,
                    (ActorInfo) activation.host.self().target(),
                    Objects.requireNonNull(call.reply, "reply")));
            this.from = from;
            this.call = call;
        }

        /** A compensation ends with its reply, so that reply is never given up either. */
        private DeliveryTerms terms() {
            var kind = call.storedKind().isNeverGivenUp() ? call.storedKind() : DeliveryTerms.Kind.ORDINARY;
            return activation.ownTerms(kind, message()).onChannel(SenderTerms.channelOfReplies(from, activation.host));
        }

        Subject subject() {
            return new Subject(call.entry.id() + " reply", activation.path, Descriptions.name(message()));
        }

        @Override
        public boolean begin() {
            return activation.isCurrent() && queued.remove(from);
        }

        @Override
        public void complete(@Nullable Object result) {
            activation.parts.outbox().confirmWithChange(call.entry);
        }

        @Override
        public EffectMessage stash() {
            var kept = stashed.add(call.entry.id(), true, content(), terms());
            complete(null);
            return kept;
        }

        @Override
        public void afterCommit() {
            if (activation.isCurrent()) {
                activation.failures.clear(subject().key());
                sender.removeHead(from, call, true);
                from.channel.resume();
                sender.sendNext(from);
                sender.replyEnded();
            }
        }

        @Override
        public void failed(Throwable cause) {
            attemptFailed(cause, false);
        }

        @Override
        public void refused(Throwable refusal) {
            attemptFailed(DeclaredRefusal.unwrap(refusal), true);
        }

        private void attemptFailed(Throwable cause, boolean isRefusal) {
            var attempts = activation.handlerFailed(subject(), terms(), message(), cause, isRefusal);
            if (attempts.isExhausted()) {
                activation.failures.clear(subject().key());
                call.finalFailure = Descriptions.withRootCause(cause);
                call.attempts = attempts.total();
                sender.advance(from);
            } else {
                waiting.add(from);
                retry.setWithin(attempts.waitNanos(activation.nanoTime()));
            }
            sender.replyEnded();
        }

        void discard(String reason) {
            var event = new SystemEvent.DeadLetter(activation.path, message(), reason);
            complete(null);
            activation.commit(DeferredEffect.of(() -> activation.system.events().publish(event)));
            afterCommit();
        }

        void keepForNextActivation() {
            try {
                stash();
            } catch (IllegalArgumentException unencodable) {
                discard("the actor is not running, and the reply is not serializable");
                return;
            }
            activation.commit();
            afterCommit();
        }
    }
}
