package dev.casty.spi;

/**
 * A reference to an actor's {@code @LoadState} method.
 *
 * @since 0.1.0
 */
public interface Loading<T> {
    /** Passes the saved value to the actor. */
    void load(T saved) throws Exception;
}
