package dev.casty.cluster;

/**
 * A node that is a member of the cluster.
 *
 * @param nodeId the node's identifier, which is its address as a string and therefore doesn't change when the node
 *     restarts at the same address
 * @param address the address at which other nodes reach the node
 * @since 0.1.0
 */
public record Member(String nodeId, NodeAddress address) {
    @Override
    public String toString() {
        return nodeId;
    }
}
