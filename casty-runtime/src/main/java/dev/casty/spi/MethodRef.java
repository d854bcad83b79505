package dev.casty.spi;

import dev.casty.ActorRef;

/**
 * The generated ref of an actor with operations. Do not implement this interface yourself.
 *
 * @param <S> the generated class whose methods send the operations without waiting
 * @since 0.1.0
 */
public interface MethodRef<S> extends ActorRef {
    /** Returns the operations as one-way messages, as in {@code cart.send().add("tea", 2)}. */
    S send();
}
