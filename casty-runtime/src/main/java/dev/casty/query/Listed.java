package dev.casty.query;

import dev.casty.ActorRef;

/**
 * An actor in the result of a query on a {@link dev.casty.annotation.View}.
 *
 * @param ref the ref to the actor
 * @param key the actor's key as text, such as {@code ada}, with commas between several parts
 * @param row the actor's row
 * @param <R> the actor's generated ref class
 * @param <T> the row's class
 * @since 0.1.0
 */
public record Listed<R extends ActorRef, T>(R ref, String key, T row) {}
