package dev.casty.spi;

/**
 * The operation of an actor system behind {@link PoolType}. Only Casty's own modules implement this interface.
 * Implementations are thread-safe.
 *
 * @since 0.1.0
 */
public interface PoolSystem {
    /** Returns the target that queues messages for the pool's workers in this system. Does not block. */
    Target poolTarget(PoolType<?> pool);
}
