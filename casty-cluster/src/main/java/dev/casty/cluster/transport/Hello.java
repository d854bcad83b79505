package dev.casty.cluster.transport;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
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
 * @param wanted the address that was dialed
 * @param origin the cluster's bootstrap id; 0 if unknown, as in earlier versions
 * @param journal where the sender stores its durable actors
 */
record Hello(
        VersionRange versions,
        String cluster,
        Peer self,
        long stamp,
        NodeAddress wanted,
        long origin,
        JournalKind journal) {
    void write(ByteBuf out) {
        versions.write(out);
        HandshakeFields.write(out, cluster);
        HandshakeFields.write(out, self);
        out.writeLong(stamp);
        HandshakeFields.write(out, wanted);
        out.writeLong(origin);
        journal.write(out);
    }

    /** Reads the fields that follow the versions. */
    static Hello read(VersionRange versions, ByteBuf in) {
        return new Hello(
                versions,
                HandshakeFields.read(in),
                HandshakeFields.readPeer(in),
                HandshakeFields.readLong(in),
                HandshakeFields.readAddress(in),
                HandshakeFields.readOrigin(in),
                JournalKind.read(in));
    }
}
