package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.spi.GeneratedRef;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A sender's {@link Destination} for each of its receivers, oldest first. Confined to the sender's thread. */
final class Destinations {
    private final EffectContext activation;
    private final Map<Object, Destination> byKey = new LinkedHashMap<>();
    private @Nullable Destination recent;

    /** The key of the sender itself as a destination; null until first used. */
    private @Nullable Object ownKey;

    Destinations(EffectContext activation) {
        this.activation = activation;
    }

    /** Returns a live view. */
    Collection<Destination> all() {
        return byKey.values();
    }

    /** Returns the destination of a receiver, and adds one if necessary. */
    Destination of(GeneratedRef receiver) {
        return byKey.computeIfAbsent(
                Destination.keyOf(receiver), key -> new Destination(receiver, activation.host.receivers()));
    }

    /** Like {@link #of}, and makes the destination follow this ref. */
    Destination use(GeneratedRef receiver) {
        var destination = recent;
        if (destination == null || destination.target != receiver.target()) {
            destination = of(receiver);
            destination.use(receiver, activation.host.receivers());
            recent = destination;
        }
        return destination;
    }

    /** Returns the destination of the sender's deliveries to itself, if there is one. */
    @Nullable
    Destination own() {
        return byKey.get(ownKey());
    }

    boolean isOwn(Destination destination) {
        return destination.key.equals(ownKey());
    }

    private Object ownKey() {
        if (ownKey == null) {
            ownKey = Destination.keyOf(activation.host.self());
        }
        return ownKey;
    }

    void removeIf(Predicate<Destination> isUnused) {
        byKey.values().removeIf(isUnused);
        recent = null;
    }
}
