package dev.casty.saga;

import java.util.Objects;

/**
 * Like {@link Cancel}, but also gives up a step that keeps failing, and withdraws its calls. That step is undone too if
 * it may have taken effect. A point of no return is not given up once it may have.
 *
 * @since 0.1.0
 */
public record Abort(String reason) {
    /** Rejects a null reason. */
    public Abort {
        Objects.requireNonNull(reason, "reason");
    }
}
