package dev.casty.cluster.transport.handshake;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.RefusalReason;
import io.netty.buffer.ByteBuf;

/** The handshake message in which the accepting node accepts or refuses a {@link Hello}. */
public sealed interface HelloReply {
    /** The wire code of {@link Accepted}. */
    int ACCEPTED = 0;

    void write(ByteBuf out);

    /**
     * The handshake succeeded, and frames may follow.
     *
     * @param version the negotiated protocol version
     * @param stamp see {@link Hello}
     * @param bootstrapId see {@link Hello}
     */
    record Accepted(int version, String cluster, Peer self, long stamp, long bootstrapId) implements HelloReply {
        @Override
        public void write(ByteBuf out) {
            out.writeByte(ACCEPTED).writeShort(version);
            HandshakeFields.write(out, cluster);
            HandshakeFields.write(out, self);
            out.writeLong(stamp).writeLong(bootstrapId);
        }
    }

    /**
     * The handshake failed, and the connection will be closed.
     *
     * @param reason {@link RefusalReason#UNKNOWN} if it was introduced by a later version
     * @param text the reason in human-readable form
     * @param self the advertised address of the refusing node
     */
    record Refused(RefusalReason reason, String text, NodeAddress self) implements HelloReply {
        @Override
        public void write(ByteBuf out) {
            out.writeByte(reason.code());
            HandshakeFields.write(out, text);
            HandshakeFields.write(out, self);
        }
    }

    static HelloReply read(ByteBuf in) {
        int code = in.isReadable() ? in.readUnsignedByte() : RefusalReason.UNKNOWN.code();
        return code == ACCEPTED
                ? new Accepted(
                        HandshakeFields.readUnsignedShort(in),
                        HandshakeFields.read(in),
                        HandshakeFields.readPeer(in),
                        HandshakeFields.readLong(in),
                        HandshakeFields.readLong(in))
                : new Refused(
                        RefusalReason.of(code), HandshakeFields.readPrintable(in), HandshakeFields.readAddress(in));
    }
}
