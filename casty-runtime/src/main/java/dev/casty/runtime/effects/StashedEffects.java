package dev.casty.runtime.effects;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.parts.DurableStash.Item;
import dev.casty.runtime.effects.FailureTracker.Subject;
import dev.casty.runtime.host.DeliveryPosition;
import dev.casty.runtime.host.Descriptions;
import dev.casty.runtime.retry.RetryPolicy;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.telemetry.MessageInfo;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Redelivers the deliveries and replies that a durable actor has stashed. They are stored in its state, and each new
 * instance is offered them again, in order, before its mailbox. Their senders are done with them, so the retry policy
 * is applied here. Confined to the actor's thread.
 */
final class StashedEffects {
    private final EffectContext activation;
    private final ActivationTimer retry;
    /** The ids of the messages that the current instance has in its stash, or is about to be offered. */
    private final Set<String> inMemory = new HashSet<>();
    /** The sequences with a message that waits for its retry, which later ones must not overtake. */
    private final Set<String> heldBack = new HashSet<>();

    StashedEffects(EffectContext activation) {
        this.activation = activation;
        retry = new ActivationTimer(activation, this::offer);
    }

    /** Stores a message with the running handler's change. */
    EffectMessage add(String id, boolean isReply, Object content) {
        var message = ObservedMessage.unwrap(content);
        Item item;
        try {
            item = new Item(id, isReply, activation.encode(message, activation.type()));
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    activation.path + " can't stash " + Descriptions.name(message) + ", because a stashed delivery or"
                            + " reply is stored, and this one is not serializable: " + e.getMessage(),
                    e);
        }
        activation.parts.stash().add(item);
        activation.storeSpec();
        inMemory.add(id);
        return new Stashed(item, content);
    }

    /** A restart has discarded the in-memory copies. */
    void restarted() {
        inMemory.clear();
    }

    /** Whether a delivery has to wait for the retry of a stashed one. */
    boolean holdsBack(DeliveryPosition delivery) {
        return !heldBack.isEmpty() && heldBack.contains(sequenceOf(delivery.id()));
    }

    /** Offers the stored messages that are not in memory, in each sequence up to the first that is backing off. */
    void offer() {
        if (!activation.parts.hasStash() || !activation.canHandle()) {
            return;
        }
        heldBack.clear();
        for (var item : activation.parts.stash().items()) {
            if (!inMemory.contains(item.id()) && !heldBack.contains(sequenceOf(item.id())) && !offer(item)) {
                heldBack.add(sequenceOf(item.id()));
            }
        }
    }

    private boolean offer(Item item) {
        long wait = activation.failures.waitNanos(keyOf(item));
        if (wait > 0) {
            retry.setWithin(wait);
            return false;
        } else if (!activation.system.wakeControl().isOpen()) {
            return false;
        }
        try {
            var message = item.message().decode(activation.type(), activation.host.surroundings());
            activation.host.enqueueFirst(new Stashed(item, activation.host.observe(MessageInfo.Kind.MESSAGE, message)));
            return inMemory.add(item.id());
        } catch (RuntimeException e) { // from a codec, or from the constructor of the message
            failed(item, item.message().type(), activation.ownPolicy(), e);
            return false;
        }
    }

    private static String sequenceOf(String deliveryId) {
        return deliveryId.substring(0, deliveryId.indexOf('-'));
    }

    private void failed(Item item, Object message, RetryPolicy policy, Throwable cause) {
        var subject = new Subject(keyOf(item), activation.path, item.message().simpleName());
        var attempts = activation.failures.failed(subject, policy, policy.aborts(cause), cause);
        inMemory.remove(item.id());
        heldBack.add(sequenceOf(item.id()));
        if (attempts.isExhausted()) {
            activation.failures.clear(subject.key());
            activation.parts.stash().remove(item);
            var id = activation.keepDeadLetter(item.message(), Descriptions.withRootCause(cause), attempts.total());
            activation.commit(activation.deadLetter(
                    activation.path,
                    message,
                    "it was stashed, its retry policy allows no further attempt, and it is kept as the dead letter "
                            + id + ". Last cause: " + Descriptions.describe(cause)));
        }
        retry.setWithin(attempts.isExhausted() ? 0 : attempts.waitNanos(activation.nanoTime()));
    }

    /** Reports the messages that end with the incarnation, as part of the deleting handler's change. */
    void deleted() {
        if (activation.parts.hasStash()) {
            for (var item : activation.parts.stash().items()) {
                activation.hold(activation.deadLetter(
                        activation.path, decodedOrName(item), "it was stashed when the actor deleted its state"));
            }
        }
    }

    private Object decodedOrName(Item item) {
        try {
            return item.message().decode(activation.type(), activation.host.surroundings());
        } catch (RuntimeException undecodable) {
            return item.message().type();
        }
    }

    private static String keyOf(Item item) {
        return item.id() + " stashed";
    }

    private final class Stashed extends EffectMessage {
        private final Item item;

        Stashed(Item item, Object content) {
            super(content);
            this.item = item;
        }

        @Override
        public boolean begin() {
            if (heldBack.contains(sequenceOf(item.id()))) {
                inMemory.remove(item.id());
                return false;
            }
            return activation.isCurrent() && activation.parts.stash().contains(item);
        }

        @Override
        public void complete(@Nullable Object result) {
            activation.parts.stash().remove(item);
        }

        @Override
        public EffectMessage stash() {
            return this;
        }

        @Override
        public void afterCommit() {
            activation.failures.clear(keyOf(item));
            if (!activation.parts.stash().contains(item)) {
                inMemory.remove(item.id());
            }
        }

        @Override
        public void failed(Throwable cause) {
            StashedEffects.this.failed(
                    item, message(), activation.ownPolicy().forHandlerOf(message(), activation.type()), cause);
        }

        @Override
        public Optional<String> deliveryId() {
            return item.isReply() ? Optional.empty() : Optional.of(item.id());
        }
    }
}
