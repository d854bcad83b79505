package dev.casty.cluster.transport.netty;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of established inbound connections per source IP address.
 *
 * <p>Without TLS, the IP address is the only verified fact about a peer. The limit bounds the memory that one machine
 * can consume by posing as many nodes. Existing connections are never evicted. Confined to the event loop.
 */
final class AcceptedConnections {
    private final int maxPerHost;
    private final Map<String, Integer> open = new HashMap<>();

    AcceptedConnections(int maxPerHost) {
        this.maxPerHost = maxPerHost;
    }

    /**
     * Counts a connection until it closes, or returns false if its host has reached the limit.
     *
     * @param replaces whether it replaces an existing connection, in which case it is always admitted
     */
    boolean admit(Channel channel, boolean replaces) {
        var host = sourceHost(channel);
        if (!replaces && open.getOrDefault(host, 0) >= maxPerHost) {
            return false;
        }
        open.merge(host, 1, Integer::sum);
        channel.closeFuture()
                .addListener(closed -> open.computeIfPresent(host, (_, count) -> count > 1 ? count - 1 : null));
        return true;
    }

    private static String sourceHost(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : String.valueOf(channel.remoteAddress());
    }
}
