package dev.casty.saga;

import java.util.Objects;

/**
 * Undoes a saga and replies with its status. A step that may already have had an effect ends first. A saga that is
 * completed or past its {@linkplain dev.casty.annotation.Step#pointOfNoReturn point of no return} refuses. If that
 * point is running and then succeeds, the saga continues.
 *
 * @since 0.1.0
 */
public record Cancel(String reason) {
    /** Rejects a null reason. */
    public Cancel {
        Objects.requireNonNull(reason, "reason");
    }
}
