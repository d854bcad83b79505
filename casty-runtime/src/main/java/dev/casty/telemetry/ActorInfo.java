package dev.casty.telemetry;

/**
 * Identifies an actor to a listener. Safe to read from any thread. Don't retain it beyond the callback, because it
 * keeps the actor from being garbage-collected.
 *
 * @since 0.1.0
 */
public interface ActorInfo {
    /** Returns the actor's path, such as {@code /cart/validator}. The string is built on each call. */
    String path();

    /** Returns the actor's class, or {@code Object.class} for a remote actor whose class is unknown on this node. */
    Class<?> actorClass();

    /**
     * Returns the name of the system that reports the actor, which in a cluster is the node's address. In callbacks
     * about a handler, this is where the handler runs. In callbacks about sending, it may differ from the node that
     * receives the message. Returns an empty string if it is unknown.
     */
    default String node() {
        return "";
    }
}
