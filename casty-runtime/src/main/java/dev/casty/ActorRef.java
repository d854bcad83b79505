package dev.casty;

/**
 * A handle through which messages are sent to an actor. The annotation processor generates an implementation for each
 * actor class, such as {@code CartRef}, with {@code send}, {@code ask} and {@code askAsync} methods for every message
 * that the actor accepts. Do not implement this interface yourself.
 *
 * <p>Refs are immutable and thread-safe. A ref remains valid when its actor restarts or is passivated. After the actor
 * has stopped, a message to it becomes a dead letter and an ask fails immediately.
 *
 * <p>Two refs are equal if they refer to the same actor; an actor that is spawned later under the same name is a
 * different one. There are two exceptions:
 *
 * <ul>
 *   <li>A ref that was recovered from a durable actor's state refers to whichever actor currently has its path, and
 *       equals the refs of all actors that have had that path.
 *   <li>A ref to an actor with a cluster scope refers to whichever actor currently has its name, however the ref was
 *       obtained. This includes {@code ctx.self()}.
 * </ul>
 *
 * @since 0.1.0
 */
public interface ActorRef {
    /** Returns the actor's path in its system's hierarchy, such as {@code /cart/validator}. */
    String path();

    /**
     * Narrows this ref to one message type.
     *
     * @param type a message class that the actor accepts, or a sealed type whose subtypes it all accepts
     * @throws IllegalArgumentException if the actor doesn't accept every instance of {@code type}
     */
    <M> Recipient<M> as(Class<M> type);

    /** Combines this ref and another into an untyped union. */
    UnionRef or(ActorRef other);
}
