package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.BlockingTasks;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.TransportCounters;
import io.netty.buffer.ByteBuf;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EndpointsTest {
    private static final NodeAddress CLOSED_PORT = new NodeAddress("127.0.0.1", 1);

    private final MultiThreadIoEventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final TransportCounters counters = new TransportCounters();
    private final Queue<NodeAddress> refusing = new ConcurrentLinkedQueue<>();
    private final TransportContext shared = shared();
    private final Endpoints links = shared.endpoints;

    private TransportContext shared() {
        var settings = new SettingsBuilder("test", new NodeAddress("127.0.0.1", 0))
                .backoff(Duration.ofMillis(1), Duration.ofMillis(1))
                .build();
        var loop = threads.next();
        var self = new Peer(new NodeAddress("127.0.0.1", 2), 1);
        return new TransportContext(
                settings,
                loop,
                new NettyLoop(loop),
                BlockingTasks.of("errand", 1),
                null,
                counters,
                new ClusterIdentity(),
                self,
                new RefusalRecorder());
    }

    private final class RefusalRecorder implements Transport.Receiver {
        @Override
        public void received(Peer from, Lane lane, ByteBuf frame) {}

        @Override
        public void connected(Peer peer) {}

        @Override
        public void refused(NodeAddress address) {
            refusing.add(address);
        }
    }

    @AfterEach
    void close() {
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void sweep() {
        threads.submit(links::sweep).syncUninterruptibly();
    }

    @Test
    void anIdleEndpointIsRetired() {
        var link = links.to(CLOSED_PORT);
        assertThat(links.to(CLOSED_PORT)).isSameAs(link);

        sweep();

        assertThat(links.to(CLOSED_PORT)).isNotSameAs(link);
    }

    @Test
    void aDialingEndpointIsNotRetired() {
        var link = links.to(CLOSED_PORT);
        threads.submit(() -> {
                    link.send(Lane.CONTROL, TestNode.frame("hello"));
                    links.sweep();
                })
                .syncUninterruptibly();

        assertThat(links.to(CLOSED_PORT)).isSameAs(link);
    }

    /** A sender may have obtained the endpoint just before it was retired. */
    @Test
    void aRetiredEndpointForwardsFramesToItsSuccessor() {
        var link = links.to(CLOSED_PORT);
        sweep();
        var frame = TestNode.frame("late");

        link.send(Lane.BULK, frame);

        await().atMost(Duration.ofMinutes(1)).until(() -> refusing.contains(CLOSED_PORT));
        await().atMost(Duration.ofMinutes(1)).until(() -> frame.refCnt() == 0);
        assertThat(counters.dropped(Lane.BULK).sum()).isEqualTo(1);
    }
}
