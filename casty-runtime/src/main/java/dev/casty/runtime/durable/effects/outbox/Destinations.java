package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.spi.GeneratedRef;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A sender's {@link Destination} for each of its receivers, oldest first. Confined to the sender's thread. */
final class Destinations {
    private static final long DESTINATION_BYTES = 800;
    private static final long RETIRED_BYTES = 150;

    private final Activation activation;
    private final Map<Object, Destination> byKey = new LinkedHashMap<>();

    /** The time of the last delivery to each receiver whose destination has been retired. */
    private final Map<Object, Long> retired = new HashMap<>();

    private @Nullable Destination recent;

    /** The key of the sender itself as a destination; null until first used. */
    private @Nullable Object ownKey;

    Destinations(Activation activation) {
        this.activation = activation;
    }

    /** Returns a live view. */
    Collection<Destination> all() {
        return byKey.values();
    }

    /** Returns the destination of a receiver, and adds one if necessary. */
    Destination of(GeneratedRef receiver) {
        return byKey.computeIfAbsent(Destination.keyOf(receiver), key -> {
            var added = new Destination(receiver, activation.receivers);
            added.uses = retired.remove(key) == null ? 0 : 1;
            return added;
        });
    }

    /** Like {@link #of}, and makes the destination follow this ref. */
    Destination use(GeneratedRef receiver) {
        var destination = recent;
        if (destination == null || destination.target != receiver.target()) {
            destination = of(receiver);
            destination.use(receiver, activation.receivers);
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

    /**
     * Removes a destination without deliveries or sequences, and only remembers that it was used. A sender that pays
     * strangers would otherwise keep a channel for each of them until its next sweep.
     */
    void retireIfUnused(Destination destination) {
        if (destination.isUnused() && byKey.remove(destination.key, destination)) {
            retired.put(destination.key, destination.lastUsedNanos);
            recent = null;
        }
    }

    /** Forgets the receivers that have no sequence, and no delivery for the given time. */
    void removeIdle(long nowNanos, long idleNanos) {
        byKey.values().removeIf(each -> each.sequences.isEmpty() && each.isIdle(nowNanos, idleNanos));
        retired.values().removeIf(usedNanos -> nowNanos - usedNanos >= idleNanos);
        recent = null;
    }

    boolean isEmpty() {
        return byKey.isEmpty() && retired.isEmpty();
    }

    /** Estimates the heap that the destinations take, without their pending messages. */
    long heapBytes() {
        return DESTINATION_BYTES * byKey.size() + RETIRED_BYTES * retired.size();
    }
}
