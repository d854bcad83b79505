package dev.casty.runtime.durable.effects.context;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.parts.DurableStash.Item;
import dev.casty.stream.Emitted;
import dev.casty.telemetry.MessageInfo;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Redelivers the deliveries and replies that a durable actor has stashed. They are stored in its state, and each new
 * instance is offered them again, in order, before its mailbox. Their senders are done with them, so their stored
 * terms are applied here. Confined to the actor's thread.
 */
public final class StashedEffects {
    private static final long MIN_LIMIT_BYTES = 64 << 20;

    /** With the default capacity, this yields about the minimum. */
    private static final long BYTES_PER_CAPACITY = 6 << 10;

    private final EffectContext activation;
    private final ActivationTimer retry;
    /** The ids of the messages that the current instance has in its stash, or is about to be offered. */
    private final Set<String> inMemory = new HashSet<>();
    /**
     * The channels with a message that waits for its retry, which later ones must not overtake. It also contains the
     * ids of their sequences, which are all that is known about a message without terms.
     */
    private final Set<Long> heldBack = new HashSet<>();

    public StashedEffects(EffectContext activation) {
        this.activation = activation;
        retry = new ActivationTimer(activation, this::offer);
    }

    /** Stores a message with the running handler's change. */
    public EffectMessage add(String id, boolean isReply, Object content, DeliveryTerms terms) {
        var message = ObservedMessage.unwrap(content);
        Item item;
        try {
            item = new Item(
                    id, isReply, activation.encode(message, activation.type()).withTerms(terms));
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    activation.path + " can't stash " + Descriptions.name(message) + ", because a stashed delivery or"
                            + " reply is stored, and this one is not serializable: " + e.getMessage(),
                    e);
        }
        requireCapacity(item);
        activation.parts.stash().add(item);
        activation.storeSpec();
        inMemory.add(id);
        return new Stashed(item, content);
    }

    private void requireCapacity(Item item) {
        long limit = Math.max(MIN_LIMIT_BYTES, activation.host.plan().stashCapacity() * BYTES_PER_CAPACITY);
        if (activation.parts.stash().bytes() + item.message().bytes().length > limit) {
            throw new IllegalStateException(activation.path + " can't stash "
                    + item.message().simpleName() + ": its stashed deliveries and replies must not exceed " + limit
                    + " bytes. Unstash them sooner, or raise its spec's stashCapacity");
        }
    }

    /** Returns the terms for a message that an older version has sent or stashed without any. */
    public DeliveryTerms assumedTerms(Object message) {
        return activation.ownTerms(
                message instanceof Emitted<?> ? DeliveryTerms.Kind.EVENT : DeliveryTerms.Kind.ORDINARY, message);
    }

    /** A restart has discarded the in-memory copies. */
    public void restarted() {
        inMemory.clear();
    }

    /** Whether a delivery has to wait for the retry of a stashed one. */
    public boolean holdsBack(DeliveryPosition delivery) {
        return !heldBack.isEmpty() && isHeldBack(delivery.sequence(), delivery.terms());
    }

    private boolean isHeldBack(Item item) {
        return !heldBack.isEmpty()
                && isHeldBack(sequenceOf(item), item.message().terms());
    }

    private boolean isHeldBack(long sequence, @Nullable DeliveryTerms terms) {
        return heldBack.contains(sequence) || terms != null && heldBack.contains(terms.channel());
    }

    private void holdBack(Item item) {
        heldBack.add(sequenceOf(item));
        var terms = item.message().terms();
        if (terms != null && terms.channel() != 0) {
            heldBack.add(terms.channel());
        }
    }

    /** Offers the stored messages that are not in memory, in each channel up to the first that is backing off. */
    public void offer() {
        if (!activation.parts.hasStash() || !activation.canHandle()) {
            return;
        }
        heldBack.clear();
        for (var item : activation.parts.stash().items()) {
            if (!inMemory.contains(item.id()) && !isHeldBack(item) && !offer(item)) {
                holdBack(item);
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
            failed(item, item.message().type(), e, false);
            return false;
        }
    }

    private static long sequenceOf(Item item) {
        return Long.parseUnsignedLong(item.id(), 0, item.id().indexOf('-'), 16);
    }

    private void failed(Item item, Object message, Throwable cause, boolean isRefusal) {
        var subject = new Subject(keyOf(item), activation.path, item.message().simpleName());
        var terms = item.message().terms();
        var attempts = activation.handlerFailed(
                subject, terms != null ? terms : assumedTerms(message), message, cause, isRefusal);
        inMemory.remove(item.id());
        holdBack(item);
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

    /**
     * Reports the messages that end with the incarnation, as part of the deleting handler's change. An event or a
     * compensation stays in the tombstone as a dead letter, because only an operator may give it up.
     */
    public void deleted() {
        if (activation.parts.hasStash()) {
            for (var item : activation.parts.stash().items()) {
                var reason = "it was stashed when the actor deleted its state";
                var terms = item.message().terms();
                if (terms != null && terms.kind().isNeverGivenUp() && !item.isReply()) {
                    reason += ", and it is kept as the dead letter "
                            + activation.keepDeadLetter(item.message(), reason, 0);
                }
                activation.hold(activation.deadLetter(activation.path, decodedOrName(item), reason));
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
            if (isHeldBack(item)) {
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
        public boolean hasBeenStashed() {
            return true;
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
            StashedEffects.this.failed(item, message(), cause, false);
        }

        @Override
        public void refused(Throwable refusal) {
            StashedEffects.this.failed(item, message(), DeclaredRefusal.unwrap(refusal), true);
        }

        @Override
        public Optional<String> deliveryId() {
            return item.isReply() ? Optional.empty() : Optional.of(item.id());
        }
    }
}
