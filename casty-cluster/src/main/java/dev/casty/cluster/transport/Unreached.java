package dev.casty.cluster.transport;

/**
 * The reason why an attempt to connect to an address failed.
 *
 * @param kind the category, which seed discovery acts on
 * @param text a description and advice for the operator
 */
public record Unreached(Kind kind, String text) {
    /** The categories, in increasing precedence for hosts with several addresses. */
    public enum Kind {
        /** Nothing is listening at any of the host's addresses. */
        NOBODY,
        /** The address leads only to this node. */
        ITSELF,
        /** The host name can't be resolved. */
        UNKNOWN_HOST,
        /** The peer did not respond in time. */
        SILENT,
        /** A peer responded, but the handshake failed. */
        REFUSED
    }

    public static final Unreached NOBODY = new Unreached(Kind.NOBODY, "nothing is listening there");

    /** The peer's cluster was bootstrapped separately from this one. */
    public static final Unreached FOUNDED_APART = of(Refusal.FOUNDED_APART, "");

    /** The peer uses a shared journal and this node doesn't, or vice versa. */
    public static final Unreached OTHER_KIND_OF_JOURNAL = of(Refusal.OTHER_KIND_OF_JOURNAL, "");

    static final Unreached UNKNOWN_HOST = new Unreached(Kind.UNKNOWN_HOST, "the host name can't be resolved");
    static final Unreached SILENT = new Unreached(Kind.SILENT, "there is no response");

    static Unreached of(Refusal reason, String detail) {
        var kind = reason == Refusal.ITSELF ? Kind.ITSELF : Kind.REFUSED;
        return new Unreached(kind, reason.describe(detail));
    }

    /** Returns the more informative of two failures for the same host. */
    Unreached or(Unreached other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }
}
