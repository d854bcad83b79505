package dev.casty.query;

import dev.casty.ActorRef;

/**
 * An actor in the result of a query on a {@link dev.casty.annotation.View}.
 *
 * @param ref the ref to the actor
 * @param row the actor's row
 * @param <R> the actor's generated ref class
 * @param <T> the row's class
 * @since 0.1.0
 */
public record Listed<R extends ActorRef, T>(R ref, T row) {}
