package dev.casty.cluster.transport;

/**
 * The reason why an attempt to connect to an address failed.
 *
 * @param kind the category, which seed discovery acts on
 * @param text a description and advice for the operator
 */
public record ConnectFailure(Kind kind, String text) {
    /** The categories, in increasing precedence for hosts with several addresses. */
    public enum Kind {
        /** Nothing is listening at any of the host's addresses. */
        NOT_LISTENING,
        /** The address leads only to this node. */
        ITSELF,
        /** The host name can't be resolved. */
        UNKNOWN_HOST,
        /** The peer did not respond in time. */
        NO_RESPONSE,
        /** A peer responded, but the handshake failed. */
        REFUSED
    }

    public static final ConnectFailure NOT_LISTENING =
            new ConnectFailure(Kind.NOT_LISTENING, "nothing is listening there");

    /** The peer's cluster was bootstrapped separately from this one. */
    public static final ConnectFailure FOUNDED_APART = of(RefusalReason.FOUNDED_APART, "");

    /** The peer uses a shared journal and this node doesn't, or vice versa. */
    public static final ConnectFailure OTHER_KIND_OF_JOURNAL = of(RefusalReason.OTHER_KIND_OF_JOURNAL, "");

    public static final ConnectFailure UNKNOWN_HOST =
            new ConnectFailure(Kind.UNKNOWN_HOST, "the host name can't be resolved");
    public static final ConnectFailure NO_RESPONSE = new ConnectFailure(Kind.NO_RESPONSE, "there is no response");

    public static ConnectFailure of(RefusalReason reason, String detail) {
        var kind = reason == RefusalReason.ITSELF ? Kind.ITSELF : Kind.REFUSED;
        return new ConnectFailure(kind, reason.describe(detail));
    }

    /** Returns the more informative of two failures for the same host. */
    public ConnectFailure or(ConnectFailure other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }
}
