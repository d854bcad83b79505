package dev.casty.cluster.transport.netty;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Resolves host names while bypassing the JVM's DNS cache.
 *
 * <p>The JVM caches results for 30 s, or forever if so configured, and a pod may be gone by then. Its cache is
 * case-sensitive but DNS is not, so each lookup randomizes the case of the name to get a fresh answer.
 */
final class HostLookup {
    /** Limits a cache that never expires to 4,096 spellings per name. */
    private static final int MAX_LETTERS = 12;

    private HostLookup() {}

    /**
     * Returns all addresses of a host, or none if it is unknown. The machine's preferred address family comes first.
     * Each family is shuffled, so that repeated calls reach every node behind a shared name. Blocks.
     */
    static List<InetAddress> addressesOf(String host) {
        var families = new LinkedHashMap<Class<?>, List<InetAddress>>();
        for (var each : lookUp(host)) {
            families.computeIfAbsent(each.getClass(), _ -> new ArrayList<>()).add(each);
        }
        families.values().forEach(Collections::shuffle);
        return families.values().stream().flatMap(List::stream).toList();
    }

    private static List<InetAddress> lookUp(String host) {
        try {
            return List.of(InetAddress.getAllByName(
                    flipCase(host, ThreadLocalRandom.current().nextInt())));
        } catch (UnknownHostException _) {
            return lookUpVerbatim(host);
        }
    }

    /** The fallback for case-sensitive resolvers, such as {@code jdk.net.hosts.file}. */
    private static List<InetAddress> lookUpVerbatim(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** Flips the case of the letters that {@code bits} selects, one bit per letter. */
    static String flipCase(String host, int bits) {
        var text = new StringBuilder(host);
        int letters = 0;
        for (int i = 0; i < text.length() && letters < MAX_LETTERS; i++) {
            char each = text.charAt(i);
            if ((each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z')) {
                // In ASCII the two cases differ in this bit.
                text.setCharAt(i, (char) (each ^ (bits >>> letters & 1) << 5));
                letters++;
            }
        }
        return text.toString();
    }
}
