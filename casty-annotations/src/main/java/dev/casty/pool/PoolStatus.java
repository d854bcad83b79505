package dev.casty.pool;

import java.util.Objects;

/**
 * A snapshot of a {@link Pool} in one actor system.
 *
 * @param size the maximum number of workers, after any override
 * @param busy the workers that have a message, or are restarting after one
 * @param queued the messages that wait for a worker
 * @since 0.1.0
 */
public record PoolStatus(String name, int size, int busy, int queued) {
    /** Checks that the name is not null. */
    public PoolStatus {
        Objects.requireNonNull(name, "name");
    }
}
