package dev.casty.saga;

import java.util.Objects;

/**
 * Undoes a saga as soon as its current step has ended, and replies with its status. A waiting or sleeping saga is undone at once, and
 * a completed one refuses. So does one that has completed a step without an undo method after a step with one. If that
 * step is running and then succeeds, the saga continues.
 *
 * @since 0.1.0
 */
public record Cancel(String reason) {
    /** Rejects a null reason. */
    public Cancel {
        Objects.requireNonNull(reason, "reason");
    }
}
