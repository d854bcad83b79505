package dev.casty.runtime.durable;

import dev.casty.Behavior;
import java.util.List;

/**
 * An actor instance with its behavior stack, which a callback may still refer to after the actor has restarted.
 *
 * @param instance the object that handled the actor's messages
 * @param behaviors its behavior stack at the time, bottom first
 */
public record ActorInstance(Object instance, List<Behavior> behaviors) {}
