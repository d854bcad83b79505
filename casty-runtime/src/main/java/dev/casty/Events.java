package dev.casty;

import java.util.function.Consumer;

/**
 * The stream of {@link SystemEvent}s that an actor system publishes. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Events {
    /**
     * Subscribes to events of one type. The subscriber is called for one event at a time, in order, and never from
     * within an actor's handler, so it may block and may ask actors. If it falls more than 10,000 events behind,
     * further events are dropped and their number is logged. An exception from the subscriber is logged and does not
     * end the subscription.
     *
     * @param type the event class, or {@link SystemEvent} for all events
     * @return a handle that cancels the subscription
     */
    <E extends SystemEvent> Cancellable subscribe(Class<E> type, Consumer<? super E> subscriber);
}
