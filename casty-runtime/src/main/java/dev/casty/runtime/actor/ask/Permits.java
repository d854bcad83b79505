package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.ActorType;
import dev.casty.spi.LimitSettings;

/** The permits of the handlers that have a {@code @Limit}, whether their actors are durable or not. Thread-safe. */
public interface Permits {
    /** Runs a delivery's handler if it has a permit, and otherwise puts the delivery back into the mailbox once it has one. */
    void run(LimitSettings limit, DeliveredMessage delivered, Runnable handler);

    /** Removes a delivery that needs no permit from its limit's queue. */
    void withdraw(LimitSettings limit, DeliveredMessage delivered);

    /** Warns, once for each limit, of a plain message or an ask that reaches its handler without a permit. */
    void warnIfBypassed(ActorType<?, ?> type, ActorEndpoint receiver, Object element);
}
