package dev.casty.runtime.durable.effects.outbox;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.host.ActorEndpoint;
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

    boolean isParked() {
        return parkedUntilMillis != WakeTime.NEVER;
    }

    /** Whether a delivery can be added to this sequence. */
    boolean takesDeliveries(@Nullable DeliverySequence sequence) {
        return sequence != null && sequence == current && sequence.isOpen();
    }
}
