package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.runtime.durable.fields.StateTracker;
import java.util.Arrays;
import java.util.List;

/**
 * An actor instance with its behavior stack, which a callback may still refer to after the actor has restarted.
 *
 * @param instance the object that handled the actor's messages
 * @param behaviors its behavior stack at the time, bottom first
 */
public record ActorInstance(Object instance, List<Behavior> behaviors) {
    /**
     * Runs a callback that may refer to this instance, and returns whether it modified the instance.
     *
     * @param current the live instance, whose fields are copied first so that the callback can't expose rolled-back
     *     values
     */
    boolean isModifiedBy(Runnable body, Object current, StateTracker<Object> state) {
        state.copy(current, instance);
        var before = state.encodeAll(instance, behaviors);
        body.run();
        return !Arrays.equals(before, state.encodeAll(instance, behaviors));
    }
}
