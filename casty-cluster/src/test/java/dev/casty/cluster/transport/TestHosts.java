package dev.casty.cluster.transport;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The DNS resolver of the test JVM, which adds configurable, case-insensitive names under {@code .test}. */
public final class TestHosts extends InetAddressResolverProvider {
    private static final String ZONE = ".test";
    private static final Map<String, List<InetAddress>> HOSTS = new ConcurrentHashMap<>();

    /** Maps a name under {@code .test} to these addresses. */
    public static void set(String host, String... addresses) {
        HOSTS.put(
                host,
                Stream.of(addresses)
                        .map(NetUtil::createInetAddressFromIpAddressString)
                        .toList());
    }

    @Override
    public String name() {
        return "hosts of tests";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        var others = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                var name = host.toLowerCase(Locale.ROOT);
                if (!name.endsWith(ZONE)) {
                    return others.lookupByName(host, policy);
                }
                var known = HOSTS.getOrDefault(name, List.of());
                if (known.isEmpty()) {
                    throw new UnknownHostException(host);
                }
                return known.stream();
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return others.lookupByAddress(address);
            }
        };
    }
}
