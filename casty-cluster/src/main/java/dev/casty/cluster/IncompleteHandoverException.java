package dev.casty.cluster;

/**
 * Thrown by {@link ClusterSystem#closeSafely} when the other nodes can't do without this node yet. The message names
 * what they would lack. It is safe to retry.
 *
 * @since 0.1.0
 */
public final class IncompleteHandoverException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public IncompleteHandoverException(String message) {
        super(message);
    }
}
