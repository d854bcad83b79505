package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.TestHosts;
import dev.casty.depth.FreePorts;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a name that resolves to several nodes, like a headless service. The nodes share a port on different loopback
 * addresses.
 */
class SharedNameTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<TestNode> nodes = new ArrayList<>();
    private final int port = FreePorts.reserve();

    @BeforeEach
    void assumeSeveralLoopbackAddresses() {
        try {
            new ServerSocket(0, 1, NetUtil.createInetAddressFromIpAddressString("127.0.0.2")).close();
        } catch (IOException e) {
            assumeTrue(false, "there is one loopback address: " + e.getMessage());
        }
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(TestNode::close);
    }

    private TestNode node(int number) {
        var node = TestNode.bindTo(new NodeAddress("127.0.0." + number, port));
        nodes.add(node);
        return node;
    }

    private void reachesOthersThan(TestNode one, String name, TestNode... others) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            one.send(new NodeAddress(name, port), Lane.CONTROL, "hello");
            return List.of(others).stream().allMatch(each -> each.received.contains("hello"));
        });
        assertThat(one.received).isEmpty();
    }

    @Test
    void aNodeFindsTheOthersAlthoughItsOwnAddressIsAmongThem() {
        TestHosts.set("shop.test", "127.0.0.2", "127.0.0.3", "127.0.0.4", "127.0.0.5");

        reachesOthersThan(node(2), "shop.test", node(3), node(5));
    }

    @Test
    void theNameMayResolveToOtherNodesLater() {
        TestHosts.set("moving.test", "127.0.0.2", "127.0.0.3");
        var one = node(2);
        reachesOthersThan(one, "moving.test", node(3));

        TestHosts.set("moving.test", "127.0.0.4", "127.0.0.2");

        reachesOthersThan(one, "moving.test", node(4));
    }

    @Test
    void oneFailureIsReportedForAllAddressesOfAName() {
        var one = node(2);
        TestHosts.set("mine.test", "127.0.0.3", "127.0.0.2");
        TestHosts.set("others.test", "127.0.0.3", "127.0.0.4");
        for (var name : List.of("mine.test", "others.test", "unknown.test")) {
            one.send(new NodeAddress(name, port), Lane.CONTROL, "hello");
        }

        await().atMost(TIMEOUT).until(() -> one.unreached.size() == 2 && one.refused.size() == 1);
        assertThat(one.refused).containsExactly(new NodeAddress("others.test", port));
        assertThat(one.unreached)
                .extractingByKey(new NodeAddress("mine.test", port))
                .extracting(ConnectFailure::kind)
                .isEqualTo(ConnectFailure.Kind.ITSELF);
        assertThat(one.unreached)
                .extractingByKey(new NodeAddress("unknown.test", port))
                .extracting(ConnectFailure::kind)
                .isEqualTo(ConnectFailure.Kind.UNKNOWN_HOST);
    }

    @Test
    void aNodeOfAnotherClusterBehindTheNameIsSkipped() {
        TestHosts.set("mixed.test", "127.0.0.3", "127.0.0.4");
        var stranger = TestNode.start(settings -> new SettingsBuilder("another", new NodeAddress("127.0.0.3", port)));
        nodes.add(stranger);

        reachesOthersThan(node(2), "mixed.test", node(4));
        assertThat(stranger.received).isEmpty();
    }
}
