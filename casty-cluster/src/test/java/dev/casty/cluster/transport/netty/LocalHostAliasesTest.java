package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.TestHosts;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** Tests which host names a node recognizes as its own. */
class LocalHostAliasesTest {
    private static LocalHostAliases host(String told, String bound) {
        return LocalHostAliases.of(
                told, new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(bound), 7100));
    }

    @Test
    void aHostHasManyAliases() {
        TestHosts.set("pod-0.shop.test", "10.0.0.5", "2001:db8::5");
        TestHosts.set("pod-0.test", "10.0.0.5");
        var pod = host("pod-0.shop.test", "10.0.0.5");

        assertThat(pod.isAlias("pod-0.test")).isTrue();
        assertThat(pod.isAlias("POD-0.shop.test")).isTrue();
        assertThat(pod.isAlias("10.0.0.5")).isTrue();
        assertThat(pod.isAlias("2001:0db8:0:0:0:0:0:5")).isTrue();
        assertThat(pod.isAlias("10.0.0.6")).isFalse();
        assertThat(pod.isAlias("unknown.test")).isFalse();
    }

    @Test
    void aNameSharedBySeveralNodesIsNoAlias() {
        TestHosts.set("all.test", "10.0.0.5", "10.0.0.6");

        assertThat(host("10.0.0.5", "10.0.0.5").isAlias("all.test")).isFalse();
    }

    @Test
    void aDualStackNameMatchesANodeBoundToOneFamily() {
        TestHosts.set("both.test", "127.0.0.1", "::1");

        assertThat(host("127.0.0.1", "127.0.0.1").isAlias("both.test")).isTrue();
        assertThat(host("127.0.0.2", "127.0.0.2").isAlias("both.test")).isFalse();
    }

    @Test
    void aWildcardBindMatchesAllLocalAddresses() {
        assertThat(host("shop.example.test", "0.0.0.0").isAlias("localhost")).isTrue();
        assertThat(host("shop.example.test", "0.0.0.0").isAlias("192.0.2.1")).isFalse();
    }

    @Test
    void anotherPortIsAnotherNode() {
        try (var node = TestNode.start()) {
            var own = node.peer.address();
            assertThat(node.transport.isLocal(own)).isTrue();
            assertThat(node.transport.isLocal(new NodeAddress("localhost", own.port())))
                    .isTrue();
            assertThat(node.transport.isLocal(new NodeAddress("localhost", own.port() - 1)))
                    .isFalse();
        }
    }
}
