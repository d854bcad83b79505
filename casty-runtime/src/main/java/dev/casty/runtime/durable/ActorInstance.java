package dev.casty.runtime.durable;

import dev.casty.Behavior;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The objects of an actor that a callback may still refer to after a restart or a rollback.
 *
 * @param instance the object that handled the actor's messages
 * @param behaviors its behavior stack at the time, bottom first
 * @param fields the collections in each of its persisted fields
 */
public record ActorInstance(Object instance, List<Behavior> behaviors, List<CapturedCollections> fields) {
    /** Runs a callback, and returns whether it has changed a collection that is no longer part of the state. */
    public boolean losesChangeOf(Runnable callback) {
        var watches = fields.stream().map(CapturedCollections::watch).toList();
        callback.run();
        return watches.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }
}
