package dev.casty.saga;

import java.util.Objects;

/**
 * Like {@link Cancel}, but gives up a step that keeps failing. That step is undone too, although it may never have taken effect.
 *
 * @since 0.1.0
 */
public record Abort(String reason) {
    /** Rejects a null reason. */
    public Abort {
        Objects.requireNonNull(reason, "reason");
    }
}
