package dev.casty.cluster.transport.netty;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.List;

/**
 * Recognizes the aliases of this node's host, such as {@code localhost}, its short and long names, and different
 * spellings of its IP addresses.
 *
 * @param advertised the addresses of the advertised host
 * @param bound the bind address
 */
record LocalHostAliases(List<InetAddress> advertised, InetAddress bound) {
    /** Resolves the advertised host. Blocks. */
    static LocalHostAliases of(String advertised, SocketAddress bound) {
        return new LocalHostAliases(HostLookup.addressesOf(advertised), ((InetSocketAddress) bound).getAddress());
    }

    /**
     * Returns whether a name resolves to this host and no other. A name shared by several nodes is an alias of none.
     * Addresses of other families are ignored, because a dual-stack host may listen on only one. Blocks.
     */
    boolean isAlias(String name) {
        var named = HostLookup.addressesOf(name);
        var own = named.stream().filter(this::isOwn).toList();
        return !own.isEmpty()
                && named.stream()
                        .filter(each -> own.stream().anyMatch(one -> one.getClass() == each.getClass()))
                        .allMatch(own::contains);
    }

    private boolean isOwn(InetAddress address) {
        return advertised.contains(address)
                || (bound.isAnyLocalAddress() ? isOfThisMachine(address) : bound.equals(address));
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException _) {
            return false;
        }
    }
}
