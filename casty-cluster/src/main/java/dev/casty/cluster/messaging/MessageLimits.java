package dev.casty.cluster.messaging;

/**
 * The size limit for messages between nodes.
 *
 * @param maxMessageBytes the maximum size of a serialized message
 */
public record MessageLimits(int maxMessageBytes) {
    /** The allowance for an item's header, such as names and ids. */
    private static final int HEADER_BYTES = 4096;

    public int maxItemBytes() {
        return maxMessageBytes + HEADER_BYTES;
    }
}
