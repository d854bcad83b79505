package dev.casty.cluster.transport;

import dev.casty.cluster.membership.Peer;
import io.netty.channel.Channel;
import java.util.Comparator;

/**
 * An established connection to a peer, with the data needed to choose between duplicate connections.
 *
 * @param dialedHere whether this node initiated it
 * @param stampHere the sequence number of this node's handshake message
 * @param stampThere the sequence number of the peer's handshake message
 * @param sinceNanos when it was established
 */
record Connection(Channel channel, Peer peer, boolean dialedHere, long stampHere, long stampThere, long sinceNanos) {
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
        boolean decidedHere = former.dialedHere == dialedHere ? dialedHere : ORDER.compare(self, peer) > 0;
        return decidedHere ? stampHere > former.stampHere : stampThere > former.stampThere;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    void close() {
        Channels.close(channel);
    }
}
