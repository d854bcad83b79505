package dev.casty.cluster.transport.handshake;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.JournalKind;
import io.netty.buffer.ByteBuf;

/**
 * The first handshake message, in which the dialing node identifies itself and its cluster.
 *
 * <p>The versions come first, because the rest of the layout may change in a later version. Unknown trailing fields are
 * ignored.
 *
 * @param versions the protocol versions that the sender supports
 * @param cluster the sender's cluster id
 * @param self the sender
 * @param stamp the sender's handshake sequence number, which orders duplicate connections
 * @param target the address that was dialed
 * @param bootstrapId the cluster's bootstrap id; 0 if unknown
 * @param journal where the sender stores its durable actors
 */
public record Hello(
        VersionRange versions,
        String cluster,
        Peer self,
        long stamp,
        NodeAddress target,
        long bootstrapId,
        JournalKind journal) {
    public void write(ByteBuf out) {
        versions.write(out);
        HandshakeFields.write(out, cluster);
        HandshakeFields.write(out, self);
        out.writeLong(stamp);
        HandshakeFields.write(out, target);
        out.writeLong(bootstrapId);
        journal.write(out);
    }

    /** Reads the fields that follow the versions. */
    public static Hello read(VersionRange versions, ByteBuf in) {
        return new Hello(
                versions,
                HandshakeFields.read(in),
                HandshakeFields.readPeer(in),
                HandshakeFields.readLong(in),
                HandshakeFields.readAddress(in),
                HandshakeFields.readLong(in),
                JournalKind.of(HandshakeFields.readByte(in)));
    }
}
