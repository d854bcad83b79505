package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.transport.TestHosts;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostLookupTest {
    private static List<String> addressesOf(String host) {
        return HostLookup.addressesOf(host).stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }

    @Test
    void lookupsBypassTheDnsCache() {
        for (int i = 1; i < 20; i++) {
            TestHosts.set("moving.service.test", "10.0.0." + i);
            int last = i;
            // A spelling repeats about twice in 4,096 lookups.
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> addressesOf("moving.service.test").equals(List.of("10.0.0." + last)));
        }
    }

    @Test
    void everyAddressEventuallyComesFirst() {
        TestHosts.set("many.test", "10.0.0.1", "10.0.0.2", "0:0:0:0:0:0:0:7", "10.0.0.3");
        var first = new HashSet<String>();
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(() -> {
            var found = addressesOf("many.test");
            assertThat(found).hasSize(4).endsWith("0:0:0:0:0:0:0:7");
            first.add(found.getFirst());
            return first.size() == 3;
        });
    }

    @Test
    void anUnknownHostHasNoAddresses() {
        assertThat(addressesOf("nobody.test")).isEmpty();
    }

    @Test
    void anIpLiteralResolvesToItself() {
        assertThat(addressesOf("127.0.0.2")).containsExactly("127.0.0.2");
        assertThat(addressesOf("fe80::1")).containsExactly("fe80:0:0:0:0:0:0:1");
    }

    @Test
    void spellingsOfANameDifferOnlyInCase() {
        var host = "shop-0.shop.default.svc.cluster.local";
        var ways = IntStream.range(0, 10_000)
                .mapToObj(bits -> HostLookup.flipCase(host, bits))
                .distinct()
                .toList();

        assertThat(ways)
                .hasSize(4096)
                .allSatisfy(each -> assertThat(each.toLowerCase(Locale.ROOT)).isEqualTo(host));
        assertThat(HostLookup.flipCase("10.0.0.1", -1)).isEqualTo("10.0.0.1");
    }
}
