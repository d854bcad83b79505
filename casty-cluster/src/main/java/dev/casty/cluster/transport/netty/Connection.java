package dev.casty.cluster.transport.netty;

import dev.casty.cluster.membership.Peer;
import io.netty.channel.Channel;
import java.util.Comparator;

/**
 * An established connection to a peer, with the data needed to choose between duplicate connections.
 *
 * @param outbound whether this node initiated it
 * @param localStamp the sequence number of this node's handshake message
 * @param remoteStamp the sequence number of the peer's handshake message
 * @param sinceNanos when it was established
 */
record Connection(Channel channel, Peer peer, boolean outbound, long localStamp, long remoteStamp, long sinceNanos) {
    private static final Comparator<Peer> ORDER = Comparator.<Peer, String>comparing(
                    each -> each.address().toString())
            .thenComparingLong(Peer::uid);

    /**
     * Returns whether this connection should replace {@code former}. Both ends reach the same result, regardless of the
     * order in which they see the two.
     *
     * <p>If one node dialed both, the later one by that node's stamps wins. Otherwise the stamps of the node that sorts
     * higher decide. If that node dialed before it accepted the other's connection, the dials crossed, and the accepted
     * connection wins. If it accepted first and dialed later, it must have lost the accepted connection, so its own
     * wins.
     */
    boolean replaces(Connection former, Peer self) {
        if (!former.peer.equals(peer)) {
            return true;
        }
        boolean decidedLocally = former.outbound == outbound ? outbound : ORDER.compare(self, peer) > 0;
        return decidedLocally ? localStamp > former.localStamp : remoteStamp > former.remoteStamp;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    void close() {
        Channels.close(channel);
    }
}
