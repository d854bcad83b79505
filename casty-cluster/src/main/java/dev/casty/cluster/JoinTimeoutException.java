package dev.casty.cluster;

/**
 * Thrown when a node can't join its cluster within the {@linkplain ClusterConfig#joinTimeout join timeout}, because no
 * seed was reachable or none admitted it. The node has been closed, and it is safe to retry by starting a new one.
 *
 * @since 0.1.0
 */
public final class JoinTimeoutException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public JoinTimeoutException(String message) {
        super(message);
    }
}
