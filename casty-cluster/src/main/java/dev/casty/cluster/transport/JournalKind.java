package dev.casty.cluster.transport;

import io.netty.buffer.ByteBuf;

/**
 * Whether a node stores its durable actors in its own journal or in a shared one. It is declared in the handshake,
 * because all nodes of a cluster must use the same kind.
 */
public enum JournalKind {
    /** Not declared yet. */
    UNKNOWN(0),
    /** The node's own journal, if it has one. */
    OWN(1),
    /** A journal that all nodes share. */
    SHARED(2);

    private final int code;

    JournalKind(int code) {
        this.code = code;
    }

    public boolean isCompatibleWith(JournalKind other) {
        return this == other || this == UNKNOWN || other == UNKNOWN;
    }

    public void write(ByteBuf out) {
        out.writeByte(code);
    }

    public static JournalKind of(int code) {
        return code == OWN.code ? OWN : code == SHARED.code ? SHARED : UNKNOWN;
    }
}
