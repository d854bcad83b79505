package dev.casty.runtime.durable.effects.outbox;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.telemetry.ActorInfo;
import java.util.HashMap;
import java.util.Map;

/**
 * Hands the replies of non-durable receivers to the sender's handlers. A delivery is confirmed in the same journal
 * entry as its reply's handler. If that handler fails, it is retried with the same reply, and the call is not made
 * again. Confined to the actor's thread.
 */
final class DeliveryReplies {
    private final Activation activation;
    private final OutboxSender sender;

    /** The latest reply from each destination, until its delivery has ended. */
    private final Map<Destination, Reply> open = new HashMap<>();

    DeliveryReplies(Activation activation, OutboxSender sender) {
        this.activation = activation;
        this.sender = sender;
    }

    /** Whether a returned value is a message for the sender. Any other value only confirms the delivery. */
    boolean accepts(Destination from, Object reply) {
        return !from.channel.isPipelined() && activation.type().messages().indexOf(reply.getClass()) >= 0;
    }

    /** Whether a reply waits in front of the mailbox. It is handled in spite of backpressure, since it ends a delivery. */
    boolean areQueued() {
        return open.values().stream().anyMatch(Reply::isQueued);
    }

    void received(Destination from, PendingDelivery call, Object reply) {
        call.reply = reply;
        from.channel.backOff();
        if (from.retry != null) {
            from.retry.cancel();
        }
        var self = (ActorInfo) activation.host.self().target();
        var item = new Reply(from, call, ObservedMessage.followUp(call.content, self, reply));
        open.put(from, item);
        activation.inbox.offer(item);
    }

    boolean isQueued(Destination from) {
        var reply = open.get(from);
        return reply != null && reply.isQueued();
    }

    /** Forgets the reply to a destination's head, which is being removed. */
    void forget(Destination from) {
        var reply = open.isEmpty() ? null : open.remove(from);
        if (reply != null) {
            activation.inbox.remove(reply.call);
        }
    }

    private final class Reply extends InboxItem {
        private final Destination from;
        private final PendingDelivery call;

        Reply(Destination from, PendingDelivery call, Object content) {
            super(DeliveryReplies.this.activation, call, content);
            this.from = from;
            this.call = call;
        }

        @Override
        protected Subject subject() {
            return new Subject(call.entry.id() + " reply", activation.path, Descriptions.name(message()));
        }

        /** A compensation ends with its reply, so that reply is never given up either. */
        @Override
        protected DeliveryTerms terms() {
            var kind = call.storedKind().isNeverGivenUp() ? call.storedKind() : DeliveryTerms.Kind.ORDINARY;
            return activation.ownTerms(kind, message()).onChannel(SenderTerms.channelOfReplies(from, activation.host));
        }

        @Override
        protected boolean isPending() {
            return from.channel.head() == call;
        }

        @Override
        protected void consume() {
            activation.parts.outbox().confirmWithChange(call.entry);
        }

        @Override
        public Object stash(Object element) {
            var kept = sender.stashed.add(call.entry.id(), true, content, terms());
            consume();
            return kept;
        }

        @Override
        protected void handled() {
            super.handled();
            sender.removeHead(from, call, true);
            from.channel.resume();
            sender.sendNext(from);
        }

        @Override
        protected void giveUp(Throwable cause, int attempts) {
            call.finalFailure = Descriptions.withRootCause(cause);
            call.attempts = attempts;
            sender.advance(from);
        }

        @Override
        protected void moved() {
            sender.throttle.update();
        }

        @Override
        protected boolean endsWithoutHandler() {
            if (activation.parts.isOrphan(call.entry.sequence())) {
                discard("the incarnation that made the call has been deleted");
            } else if (activation.host.status() == EffectHost.Status.DORMANT) {
                keepForNextActivation();
            } else {
                return false;
            }
            handled();
            return true;
        }

        private void discard(String reason) {
            var event = new SystemEvent.DeadLetter(activation.path, message(), reason);
            consume();
            activation.write(DeferredEffect.of(() -> activation.system.events().publish(event)));
        }

        private void keepForNextActivation() {
            try {
                sender.stashed.store(call.entry.id(), true, message(), terms());
                consume();
                activation.write();
            } catch (IllegalArgumentException unencodable) {
                discard("the actor is not running, and the reply is not serializable");
            }
        }
    }
}
