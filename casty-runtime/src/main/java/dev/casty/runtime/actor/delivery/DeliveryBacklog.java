package dev.casty.runtime.actor.delivery;

import dev.casty.ActorContext;
import dev.casty.spi.GeneratedRef;

/**
 * The memory that a durable actor's deliveries occupy, for an actor that limits them itself. A delivery's
 * <em>weight</em> is its stored size in bytes plus {@link #OVERHEAD}, so a limit on the weight also limits the count.
 * Only for the handler that has obtained the instance.
 */
public interface DeliveryBacklog {
    /** The weight of a delivery apart from its message. */
    int OVERHEAD = 512;

    /** Marks an actor class that consults its backlog before it delivers. Backpressure never pauses such an actor. */
    interface SelfLimiting {}

    /** The target of a {@code deliverTo} ref, through which the sender's backlog is found. */
    interface Source {
        DeliveryBacklog backlog();
    }

    /**
     * The deliveries to one receiver.
     *
     * @param pendingWeight the weight of those that are unconfirmed
     * @param deadWeight the weight of the dead letters
     * @param confirmed how many the receiver has confirmed since it was last idle or failed
     */
    record Channel(long pendingWeight, long deadWeight, long confirmed) {}

    /** Returns the backlog of the durable actor whose handler is running. */
    static DeliveryBacklog of(ActorContext<?> sender) {
        return ((Source) GeneratedRef.of(sender.deliverTo(sender.self())).target()).backlog();
    }

    /** Returns the deliveries to the keyed actor with this name. */
    Channel channel(String receiver);

    /** Returns the weight of all deliveries to the actor class with this stable name. */
    long weightOfClass(String stableName);

    /** Returns the total weight, which includes the last confirmed delivery of each open sequence. */
    long weight();

    /** Closes the idle sequences ahead of time if their last deliveries have added more than this weight. */
    void closeIdleAbove(long weight);
}
