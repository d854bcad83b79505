package dev.casty.runtime.durable.effects.context;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.parts.DurableStash.Item;
import dev.casty.stream.Emitted;
import dev.casty.telemetry.MessageInfo;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the deliveries and replies that a durable actor stashes, and is their source for the {@link Inbox}. Their senders are
 * done with them, so their stored terms apply there. Confined to the actor's thread.
 */
public final class StashedEffects {
    private static final long MIN_LIMIT_BYTES = 64 << 20;

    /** With the default capacity, this yields about the minimum. */
    private static final long BYTES_PER_CAPACITY = 6 << 10;

    private final Activation activation;

    public StashedEffects(Activation activation) {
        this.activation = activation;
    }

    /** Stores a message with the running handler's change, and returns what goes into the stash in memory. */
    public Object add(String id, boolean isReply, Object content, DeliveryTerms terms) {
        var stashed = new Stashed(store(id, isReply, ObservedMessage.unwrap(content), terms), content);
        return stashed.stash(stashed);
    }

    /** Stores a message with the current change. */
    public Item store(String id, boolean isReply, Object message, DeliveryTerms terms) {
        Item item;
        try {
            var encoded = activation.encode(message, activation.type());
            item = new Item(id, isReply, encoded.withTerms(terms));
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    activation.path + " can't stash " + Descriptions.name(message) + ", because a stashed delivery or"
                            + " reply is stored, and this one is not serializable: " + e.getMessage(),
                    e);
        }
        requireCapacity(item);
        activation.parts.stash().add(item);
        activation.storeSpec();
        return item;
    }

    private void requireCapacity(Item item) {
        long limit = Math.max(MIN_LIMIT_BYTES, activation.host.plan().stashCapacity() * BYTES_PER_CAPACITY);
        if (activation.parts.stash().bytes() + item.message().bytes().length > limit) {
            throw new IllegalStateException(activation.path + " can't stash "
                    + item.message().nameFor(activation.type())
                    + ": its stashed deliveries and replies must not exceed " + limit
                    + " bytes. Unstash them sooner, or raise its spec's stashCapacity");
        }
    }

    /** Returns the terms for a message that was sent or stashed without any. */
    public DeliveryTerms assumedTerms(Object message) {
        return activation.ownTerms(
                message instanceof Emitted<?> ? DeliveryTerms.Kind.EVENT : DeliveryTerms.Kind.ORDINARY, message);
    }

    /** Whether a delivery or a call has to wait: for its predecessor, given the last handled number, or for the retry of a stashed one. */
    public boolean isEarly(DeliveredMessage delivered, long last) {
        return delivered.previous() > last
                || (activation.parts.hasStash()
                        && activation.inbox.holdsBack(channelsOf(
                                delivered.sequence(), delivered.delivery().terms())));
    }

    /** The id of the sequence is all that is known about a message without terms. */
    private static List<Long> channelsOf(long sequence, @Nullable DeliveryTerms terms) {
        return terms == null || terms.channel() == 0 ? List.of(sequence) : List.of(sequence, terms.channel());
    }

    /** Adds the stored messages to the inbox. */
    public void restore() {
        if (activation.parts.hasStash()) {
            for (var item : activation.parts.stash().items()) {
                activation.inbox.add(new Stashed(item, item.message().type()));
            }
        }
    }

    /** Removes the messages that end with the incarnation, as part of the deleting handler's change. */
    public void deleted(Predicate<InboxItem> isUnstashed) {
        if (activation.parts.hasStash()) {
            for (var item : activation.parts.stash().items()) {
                var offered = activation.inbox.get(item);
                if (offered == null || !isUnstashed.test(offered) || !mayBeginIncarnation(item)) {
                    giveUpAtDeletion(item);
                }
            }
        }
    }

    /** A reply belongs to the incarnation that has asked for it. */
    private static boolean mayBeginIncarnation(Item item) {
        var terms = item.message().terms();
        return !item.isReply() && (terms == null || terms.kind() != DeliveryTerms.Kind.TO_EXISTING);
    }

    /** An event or a compensation stays in the tombstone as a dead letter, because only an operator may give it up. */
    private void giveUpAtDeletion(Item item) {
        activation.parts.stash().remove(item);
        var reason = "it was stashed when the actor deleted its state";
        var terms = item.message().terms();
        if (terms != null && terms.kind().isNeverGivenUp() && !item.isReply()) {
            reason += ", and it is kept as the dead letter " + activation.keepDeadLetter(item.message(), reason, 0);
        }
        activation.hold(activation.deadLetter(activation.path, decodedOrName(item), reason));
    }

    private Object decodedOrName(Item item) {
        try {
            return item.message().decode(activation.type(), activation.surroundings());
        } catch (RuntimeException undecodable) {
            return item.message().type();
        }
    }

    private final class Stashed extends InboxItem {
        private final Item item;

        Stashed(Item item, Object content) {
            super(StashedEffects.this.activation, item, content);
            this.item = item;
        }

        @Override
        protected Subject subject() {
            return new Subject(
                    item.id() + " stashed", activation.path, item.message().nameFor(activation.type()));
        }

        @Override
        protected List<Long> channels() {
            long sequence = Long.parseUnsignedLong(item.id(), 0, item.id().indexOf('-'), 16);
            return channelsOf(sequence, item.message().terms());
        }

        @Override
        protected boolean isPending() {
            return activation.parts.stash().contains(item);
        }

        @Override
        protected boolean isReady() {
            return activation.system.wakeControl().isOpen();
        }

        @Override
        protected Object decode() {
            var message = item.message().decode(activation.type(), activation.surroundings());
            return activation.host.observe(MessageInfo.Kind.MESSAGE, message);
        }

        @Override
        protected void consume() {
            activation.parts.removeStashed(item);
        }

        @Override
        protected DeliveryTerms terms() {
            return Objects.requireNonNullElseGet(item.message().terms(), () -> assumedTerms(message()));
        }

        @Override
        protected void giveUp(Throwable cause, int attempts) {
            consume();
            var id = activation.keepDeadLetter(item.message(), Descriptions.withRootCause(cause), attempts);
            activation.write(activation.deadLetter(
                    activation.path,
                    message(),
                    "it was stashed, its retry policy allows no further attempt, and it is kept as the dead letter "
                            + id + ". Last cause: " + Descriptions.describe(cause)));
        }

        @Override
        public boolean hasPlaceInStash() {
            return true;
        }

        @Override
        public Optional<String> deliveryId() {
            return item.isReply() ? Optional.empty() : Optional.of(item.id());
        }
    }
}
