package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;

/**
 * The identity of one node process. A process that restarts at the same address is a different peer.
 *
 * @param address its advertised address
 * @param uid chosen at random when the process starts
 */
public record Peer(NodeAddress address, long uid) {
    @Override
    public String toString() {
        return address + "#" + Long.toHexString(uid);
    }
}
