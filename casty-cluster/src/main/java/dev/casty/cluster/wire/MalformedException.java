package dev.casty.cluster.wire;

/** Thrown when a peer sends bytes that violate the protocol, which makes the rest of its stream unreadable. */
public final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The message should state what was expected and found, without quoting the peer's bytes. */
    public MalformedException(String message) {
        super(message);
    }
}
