package dev.casty.runtime.durable.effects.outbox;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sender's state for one receiver of its deliveries: the receiver's location, the {@link DeliveryChannel} and the
 * open sequences. Confined to the sender's thread.
 */
final class Destination {
    final Object key;
    final ActorType<?, ?> type;
    final DeliveryChannel channel;
    /** The sequences that have not been handed to the {@link SequenceCloser}, oldest first. */
    final List<DeliverySequence> sequences = new ArrayList<>(1);

    /** The sequence that takes new deliveries. It is always one that this activation has opened. */
    @Nullable
    DeliverySequence current;

    /** The target of the ref that a handler used last. */
    Target target;

    ActorEndpoint receiver;
    boolean hasStopped;
    long lastUsedNanos;
    /** The number of deliveries that were added since the channel was last idle. */
    long uses;
    /**
     * The number of attempts that the receiver has not confirmed, which may therefore still reach it. It never returns
     * to zero if the channel has deliveries whose attempts are unknown, such as those of an earlier activation.
     */
    long unconfirmedAttempts;

    /** The size of the last delivery when the channel became empty, which is kept to close the sequence with. */
    int retainedBytes;

    /** Ends the channel's backoff. Created at the first failure. */
    @Nullable
    ActivationTimer retry;

    /** The head at the last sweep, used to detect an unanswered attempt. */
    @Nullable
    PendingDelivery headAtLastSweep;

    /** The end of the backoff if the head is parked, and otherwise {@code NEVER}. */
    long parkedUntilMillis = WakeTime.NEVER;

    private record Name(String location, ActorType<?, ?> type) {}

    Destination(GeneratedRef ref, ReceiverLocator receivers) {
        key = keyOf(ref);
        type = ref.actorType();
        target = ref.target();
        receiver = receiverOf(ref);
        channel = new DeliveryChannel(receivers.planOf(receiver, type).durable() ? DeliveryChannel.PIPELINED : 1);
    }

    /** Identifies a receiver by name, so that all of its refs share one channel. */
    static Object keyOf(GeneratedRef ref) {
        var receiver = receiverOf(ref);
        return receiver.hasLastingPath()
                ? new Name(receiver.location(), ref.actorType().standsFor())
                : receiver;
    }

    private static ActorEndpoint receiverOf(GeneratedRef ref) {
        if (!(ref.target() instanceof ActorEndpoint receiver)) {
            throw new IllegalArgumentException("the receiver of a delivery must be an actor, but was " + ref);
        }
        return receiver;
    }

    /** Follows a newer ref to the same name. */
    void use(GeneratedRef ref, ReceiverLocator receivers) {
        target = ref.target();
        if (!receivers.hasStopped(receiverOf(ref))) {
            receiver = receiverOf(ref);
        }
    }

    /** Whether the receiver has been used more than once, so that more deliveries are likely to follow. */
    boolean isSteady() {
        return uses > 1;
    }

    /**
     * Whether a delivery may reach the receiver again after its confirmation is durable. No layer below duplicates a
     * message, so that takes an unconfirmed attempt, or a sender whose storage goes back in time without the receiver's.
     * The latter can happen to replicas and to the journals of two processes, but not within one journal.
     */
    boolean mayHaveCopies(Activation sender) {
        return unconfirmedAttempts > 0 || (sender.generation() < 0 && !isInProcess(sender));
    }

    /** Whether both actors are in this process, and neither can move. */
    boolean isInProcess(Activation sender) {
        return (receiver instanceof HostedActor || receiver instanceof HostedPath)
                && receiver.path().startsWith("/")
                && sender.path.startsWith("/");
    }

    /** Whether nothing is pending, and no delivery has been added for the given time. */
    boolean isIdle(long nowNanos, long idleNanos) {
        return channel.head() == null && (uses == 0 || nowNanos - lastUsedNanos >= idleNanos);
    }

    /** Whether nothing is left that a new destination would lack. */
    boolean isUnused() {
        return sequences.isEmpty() && channel.isUnused() && unconfirmedAttempts == 0;
    }

    /** Whether the channel is drained, and has a sequence that is ready to be closed. */
    boolean canClose() {
        return channel.head() == null && sequences.stream().anyMatch(each -> each.isOpen() && each.isDone());
    }

    boolean isParked() {
        return parkedUntilMillis != WakeTime.NEVER;
    }

    /** Whether the timer that ends the channel's backoff is running. */
    boolean awaitsRetry() {
        return retry != null && retry.isSet();
    }

    /** Cuts the channel's backoff short, if it {@linkplain #awaitsRetry awaits a retry}. */
    void retrySoon() {
        if (retry != null && retry.isSet()) {
            retry.setWithin(0);
        }
    }
}
