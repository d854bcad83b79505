package dev.casty.topic;

import dev.casty.stream.EventPosition;
import java.util.Objects;
import java.util.Optional;

/**
 * The last message of a subscription that can't continue. A subscription that is canceled, or that ends with the
 * subscriber's instance, has none.
 *
 * @param emitter the path of the actor whose events were subscribed to
 * @param position the position of the last event that the subscription has passed, or else the one at which it began
 * @param cause empty if the emitter has deleted its state, and the subscriber has all of its events. Otherwise a
 *     description of the failure, usually that the subscriber has fallen behind the events that the emitter keeps.
 *     Subscribing from the same position would then fail again, so ask the emitter for its state and position first
 * @since 0.1.0
 */
public record SubscriptionEnded(String emitter, EventPosition position, Optional<String> cause) {
    /** Checks that no component is null. */
    public SubscriptionEnded {
        Objects.requireNonNull(emitter, "emitter");
        Objects.requireNonNull(position, "position");
        Objects.requireNonNull(cause, "cause");
    }
}
