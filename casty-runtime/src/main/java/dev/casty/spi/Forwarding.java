package dev.casty.spi;

/**
 * A recipient that forwards its messages to an actor, and is therefore serialized as that actor's address.
 *
 * @since 0.1.0
 */
public interface Forwarding {
    /** Returns the ref of the actor that receives the messages. */
    GeneratedRef ref();
}
