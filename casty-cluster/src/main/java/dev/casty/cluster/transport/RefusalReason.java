package dev.casty.cluster.transport;

import java.util.Arrays;

/** The reason why a handshake between two nodes failed, with a description and advice for the operator. */
public enum RefusalReason {
    /** The dialer belongs to another cluster. */
    OTHER_CLUSTER(1, "other cluster", "nodes of one cluster need the same cluster id"),
    /** The nodes have no protocol version in common. */
    NO_COMMON_VERSION(
            2,
            "no common protocol version",
            "upgrade the older node one release of Casty at a time, or stop all nodes and upgrade them together"),
    /** The dialed address is not this node's advertised address. */
    NOT_THIS_NODE(3, "not this node", "the name resolves to a node that advertises a different address"),
    /** A node has dialed itself through an alias. */
    ITSELF(4, "itself", "one of the addresses leads back to this node"),
    /** The nodes already have a connection that takes precedence. This is not an error. */
    DUPLICATE(5, "already connected", "no action is needed"),
    /** The dialer connected in plaintext, but the acceptor requires TLS. */
    TLS_REQUIRED(6, "this node requires TLS", "use the same TLS settings on all nodes of the cluster"),
    /** One side uses TLS and the other doesn't. */
    TLS_NOT_SPOKEN(7, "this node does not use TLS", "use the same TLS settings on all nodes of the cluster"),
    /** The certificate is not valid for the node's advertised host. */
    WRONG_IDENTITY(
            8,
            "the certificate does not name the host of the node",
            "a node's certificate must list its advertised host among its subject alternative names"),
    /** The limit of connected nodes per source IP address has been reached. */
    TOO_MANY_NODES(
            9,
            "too many nodes from one address",
            "too many nodes share a machine or a NAT, or one client is posing as many nodes"),
    /** The nodes belong to clusters that have the same id but were bootstrapped separately. */
    FOUNDED_APART(
            10,
            "two clusters with the same id were founded separately",
            "their replicated state is independent, so they can't be merged. Give one of them another cluster id, or"
                    + " keep only the other cluster: stop these nodes and start them with empty journals"
                    + " ('casty-journal export' saves their state)"),
    /** Only one of the nodes uses a shared journal. */
    OTHER_KIND_OF_JOURNAL(
            11,
            "only one of the two nodes keeps its durable actors in a shared journal",
            "this could create two actors with the same name, so give all nodes the same kind of journal"),
    /** The TLS handshake failed because a certificate is missing, expired or issued by another CA. */
    UNTRUSTED(
            0,
            "TLS failed",
            "both nodes need an unexpired certificate from the same certificate authority, or both must have none"
                    + " configured and use the same shared journal"),
    /** The peer gave a reason that was introduced by a later version. */
    UNKNOWN(255, "unknown reason", "check the other node's log"),
    /** The peer sent something other than a Casty handshake. */
    MALFORMED(0, "invalid handshake", "the peer is not a Casty node, or the data was corrupted in transit"),
    /** The handshake timed out. */
    TOO_SLOW(
            0,
            "handshake timed out",
            "the network or one of the nodes is overloaded, or a client is holding idle connections open"),
    /** Too many handshakes were pending. */
    TOO_MANY(
            0,
            "too many handshakes at once",
            "many nodes are starting at once, or a client is holding idle connections");

    private final int code;
    private final String text;
    private final String advice;

    /** A reason with code 0 is never sent to the peer. */
    RefusalReason(int code, String text, String advice) {
        this.code = code;
        this.text = text;
        this.advice = advice;
    }

    public int code() {
        return code;
    }

    public String text() {
        return text;
    }

    /** Returns the reason, the detail and the advice as a message for the operator. */
    public String describe(String detail) {
        return text + (detail.isEmpty() ? "" : " (" + detail + ")") + "; " + advice;
    }

    public static RefusalReason of(int code) {
        return Arrays.stream(values())
                .filter(each -> each.code == code && code != 0)
                .findFirst()
                .orElse(UNKNOWN);
    }
}
