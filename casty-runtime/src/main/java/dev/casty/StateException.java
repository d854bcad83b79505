package dev.casty;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the stored state of a durable actor can't be recovered, because it was written by another actor class or
 * because the fields have changed incompatibly. The actor fails instead of starting with empty state, and the journal
 * is left unchanged. A retry is harmless, but fails again until the code or the stored state has been fixed.
 *
 * <p>This exception also wraps a checked exception from a {@code @SaveState} or {@code @LoadState} method.
 *
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public final class StateException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception with a message and an optional cause. For use by the runtime.
     *
     * @hidden
     */
    public StateException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
