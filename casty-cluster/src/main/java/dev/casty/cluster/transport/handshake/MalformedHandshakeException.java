package dev.casty.cluster.transport.handshake;

/** Thrown when a peer's handshake can't be parsed. The message names what was expected and never quotes the peer. */
public final class MalformedHandshakeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedHandshakeException(String expected) {
        super(expected, null, false, false);
    }
}
