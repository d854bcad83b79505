package dev.casty.spi;

/**
 * The generated record that carries the arguments of an operation. Do not implement this interface yourself.
 *
 * @param <A> the actor class that has the operation
 * @since 0.1.0
 */
public interface Operation<A> {}
