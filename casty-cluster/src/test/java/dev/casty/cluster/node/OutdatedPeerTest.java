package dev.casty.cluster.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.Health;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Member;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.netty.NettyTransport;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.runtime.actor.host.Platform;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node keeps apart from a peer that speaks its protocol, but is older than the previous release. */
@Slow
@Timeout(180)
class OutdatedPeerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String ADVICE = " runs a version of Casty that is too old for this node. Upgrade it to commit"
            + " 4589e09d first, or stop all nodes and upgrade them together";

    private final List<DefaultClusterSystem> nodes = new ArrayList<>();

    @AfterEach
    void killNodes() {
        nodes.forEach(DefaultClusterSystem::kill);
    }

    @Test
    void aNodeThatJoinsAnOutdatedClusterLeavesAndNamesAMember() {
        var old = createOutdated(config());
        old.join();
        int port = FreePorts.reserve();

        assertThatThrownBy(() -> start(config().port(port).seeds(old.address())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("127.0.0.1:" + port + " leaves the cluster again, because " + old.address() + ADVICE);

        await().atMost(PATIENCE).until(() -> old.members().size() == 1);
        assertThat(start(config().port(port)).members()).hasSize(1);
    }

    @Test
    void aRunningClusterReportsAnOutdatedNodeAndContinuesWithoutIt() {
        var first = start(config());
        var second = start(config().seeds(first.address()));
        var old = createOutdated(config());

        old.node().start(List.of(first.address(), second.address()));

        for (var node : List.of(first, second)) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(node.health().reasons())
                        .map(Health.Reason::text)
                        .contains("warning: " + old.address() + ADVICE);
                assertThat(node.members())
                        .map(Member::address)
                        .containsExactlyInAnyOrder(first.address(), second.address());
                assertThat(node.health().ready()).isTrue();
            });
            assertThat(node.node()
                            .wiring()
                            .sharding
                            .storages()
                            .storageIdOf(old.node().self()))
                    .isZero();
        }
    }

    private static ClusterConfig.Builder config() {
        return ClusterConfig.local().port(0).joinTimeout(PATIENCE);
    }

    private DefaultClusterSystem start(ClusterConfig.Builder config) {
        nodes.add((DefaultClusterSystem) ClusterSystem.start(config.build()));
        return nodes.getLast();
    }

    private DefaultClusterSystem createOutdated(ClusterConfig.Builder builder) {
        var config = builder.build();
        var transport = NettyTransport.bind(NodeSecurity.of(config).transportSettings(config));
        var platform = Platform.production(transport.address().toString(), config.workers());
        nodes.add(new DefaultClusterSystem(config, new WithoutACapability(transport), platform, WireTypes.load()));
        return nodes.getLast();
    }

    /** Misspells one of the capabilities that its node announces. */
    private record WithoutACapability(Transport delegate) implements Transport {
        @Override
        public boolean send(NodeAddress to, Lane lane, ByteBuf frame) {
            var copy = Unpooled.copiedBuffer(frame);
            frame.release();
            int index = ByteBufUtil.indexOf(Unpooled.wrappedBuffer("stop-notices".getBytes(US_ASCII)), copy);
            return delegate.send(to, lane, index < 0 ? copy : copy.setByte(index, 'x'));
        }

        @Override
        public NodeAddress address() {
            return delegate.address();
        }

        @Override
        public ClusterIdentity identity() {
            return delegate.identity();
        }

        @Override
        public void start(Peer self, Receiver receiver) {
            delegate.start(self, receiver);
        }

        @Override
        public void reject(Peer peer, String reason) {
            delegate.reject(peer, reason);
        }

        @Override
        public Loop loop() {
            return delegate.loop();
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
