package dev.casty;

/**
 * Marks a class, nested in an actor, that provides an alternative set of {@code @On} handlers. Behaviors let an actor
 * work as a state machine.
 *
 * <p>An actor has a stack of behaviors, and the top one handles its messages. {@code ctx.become(new CheckedOut())}
 * pushes a behavior, {@code ctx.unbecome()} pops it, and {@code ctx.replace(…)} replaces it. If the actor declares a
 * {@linkplain dev.casty.annotation.Actor#value closed protocol}, every behavior must handle all of its messages.
 *
 * @since 0.1.0
 */
public interface Behavior {}
