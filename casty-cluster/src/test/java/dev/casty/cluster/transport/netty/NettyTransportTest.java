package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.LeakCheck;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.Transport;
import dev.casty.depth.Slow;
import io.netty.buffer.Unpooled;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LeakCheck.class)
@Slow
class NettyTransportTest {
    private final List<TestNode> nodes = new ArrayList<>();

    private TestNode node() {
        return kept(TestNode.start());
    }

    private TestNode kept(TestNode node) {
        nodes.add(node);
        return node;
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void framesOfALaneArriveInOrder() {
        var one = node();
        var other = node();
        var texts = IntStream.range(0, 20_000).mapToObj(i -> "m" + i).toList();

        texts.forEach(each -> assertThat(one.send(other, Lane.MESSAGES, each)).isTrue());

        await().atMost(Duration.ofMinutes(1)).until(() -> other.received.size() == texts.size());
        assertThat(other.received).isEqualTo(texts);
        assertThat(other.connected).containsExactly(one.peer);
        assertThat(one.connected).containsExactly(other.peer);
    }

    @Test
    void theLargestFrameArrivesIntact() {
        var one = node();
        var other = node();
        var large = "x".repeat(Transport.MAX_FRAME);

        for (var lane : Lane.values()) {
            one.send(other, lane, large);
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> other.received.size() == 4);
        assertThat(other.received).containsOnly(large);
        assertThat(one.transport.counters().bytesOut.get())
                .isEqualTo(4L * (Transport.MAX_FRAME + FrameHandler.HEADER_BYTES));
        assertThat(other.transport.counters().bytesIn.get())
                .isEqualTo(4L * (Transport.MAX_FRAME + FrameHandler.HEADER_BYTES));
    }

    @Test
    void repliesUseTheSameConnection() {
        var one = node();
        var other = node();
        one.send(other, Lane.MESSAGES, "question");
        other.awaitReceived("question");

        other.send(one, Lane.CONTROL, "answer");

        one.awaitReceived("answer");
        assertThat(one.transport.counters().dialed.get()).isEqualTo(1);
        assertThat(one.transport.counters().accepted.get()).isZero();
        assertThat(other.transport.counters().accepted.get()).isEqualTo(1);
        assertThat(other.transport.counters().dialed.get()).isZero();
    }

    @Test
    void crossedDialsEndWithOneConnectionAndLoseNothing() {
        for (int round = 0; round < 8; round++) {
            try (var one = TestNode.start();
                    var other = TestNode.start()) {
                one.send(other, Lane.MESSAGES, "to other");
                other.send(one, Lane.MESSAGES, "to one");

                one.awaitReceived("to one");
                other.awaitReceived("to other");
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> one.transport.counters().open.get() == 1
                                && other.transport.counters().open.get() == 1);
                assertThat(one.connected).containsOnly(other.peer).hasSizeLessThan(3);
                assertThat(other.connected).containsOnly(one.peer).hasSizeLessThan(3);
            }
        }
    }

    @Test
    void simultaneousDialsEndWithOneConnectionPerPair() {
        var all = IntStream.range(0, 8).mapToObj(_ -> node()).toList();

        for (int round = 0; round < 3; round++) {
            var text = "round " + round;
            all.forEach(one ->
                    all.stream().filter(other -> other != one).forEach(other -> one.send(other, Lane.MESSAGES, text)));

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> all.stream()
                            .allMatch(each -> Collections.frequency(each.received, text) == all.size() - 1));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> all.stream()
                            .allMatch(each -> each.transport.counters().open.get() == all.size() - 1));
            var broken = all.get(round);
            broken.connected.forEach(peer -> broken.transport.reject(peer, "a test"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> all.stream()
                            .allMatch(each ->
                                    each.transport.counters().open.get() == (each == broken ? 0 : all.size() - 2)));
        }
    }

    @Test
    void aRefusedConnectionIsReported() {
        var one = node();
        var gone = TestNode.start();
        gone.close();

        one.send(gone, Lane.CONTROL, "anybody?");

        await().atMost(Duration.ofMinutes(1)).until(() -> one.refused.contains(gone.peer.address()));
        assertThat(one.transport.counters().dropped(Lane.CONTROL).sum()).isEqualTo(1);
    }

    @Test
    void aRestartedNodeIsADifferentPeer() {
        var one = node();
        var former = TestNode.start();
        one.reach(former, "before");
        former.close();

        var later = kept(TestNode.startAt(former.peer.address()));
        one.reach(later, "after");

        assertThat(one.connected).containsExactly(former.peer, later.peer);
    }

    @Test
    void aNodeIsReachableByAnAlias() {
        var one = node();
        var other = node();
        var alias = new NodeAddress("localhost", other.peer.address().port());

        one.send(alias, Lane.CONTROL, "hello");

        other.awaitReceived("hello");
        assertThat(one.connected).containsExactly(other.peer);
    }

    @Test
    void aNodeDoesNotConnectToItsOwnAlias() {
        var one = node();

        one.send(new NodeAddress("localhost", one.peer.address().port()), Lane.CONTROL, "hello");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> one.transport.counters().dropped(Lane.CONTROL).sum() == 1);
        assertThat(one.transport.counters().refused(RefusalReason.ITSELF).sum()).isPositive();
        assertThat(one.connected).isEmpty();
    }

    /** An unreachable address proves nothing about whether the node is alive. */
    @ParameterizedTest
    @ValueSource(strings = {"no-such-host.invalid", "255.255.255.255"})
    void anUnreachableAddressIsNotReportedAsRefused(String host) {
        var one = node();

        one.send(new NodeAddress(host, 7100), Lane.CONTROL, "hello");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> one.transport.counters().dropped(Lane.CONTROL).sum() == 1);
        assertThat(one.refused).isEmpty();
    }

    @Test
    void nodesOfDifferentClustersDoNotConnect() {
        var one = node();
        var stranger = kept(TestNode.ofCluster("another"));

        stranger.send(one, Lane.CONTROL, "hello");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> stranger.transport.counters().dropped(Lane.CONTROL).sum() == 1);
        assertThat(one.transport.counters().refused(RefusalReason.OTHER_CLUSTER).sum())
                .isEqualTo(1);
        assertThat(stranger.transport
                        .counters()
                        .refused(RefusalReason.OTHER_CLUSTER)
                        .sum())
                .isEqualTo(1);
        assertThat(one.connected).isEmpty();
        assertThat(stranger.connected).isEmpty();
    }

    @Test
    void separatelyBootstrappedClustersDoNotConnect() {
        var one = node();
        var other = node();
        var fresh = node();
        one.transport.identity().setBootstrapId(1);
        other.transport.identity().setBootstrapId(2);

        one.send(other, Lane.CONTROL, "hello");

        await().atMost(Duration.ofMinutes(1)).until(() -> one.unreached.containsKey(other.peer.address()));
        assertThat(one.unreached.get(other.peer.address()).text()).contains("founded separately");
        fresh.reach(one, "which cluster is this?");
        fresh.reach(other, "and this?");
    }

    @Test
    void aFullLaneDropsFramesWithoutBlockingOthers() throws InterruptedException {
        var one = node();
        var other = node();
        var large = "x".repeat(Transport.MAX_FRAME);
        var hold = new CountDownLatch(1);
        one.transport.loop().execute(() -> awaitQuietly(hold));

        int taken = 0;
        while (one.send(other, Lane.BULK, large)) {
            taken++;
        }
        assertThat(taken).isEqualTo(15);
        assertThat(one.send(other, Lane.MESSAGES, "message")).isTrue();
        assertThat(one.transport.counters().dropped(Lane.BULK).sum()).isEqualTo(1);

        hold.countDown();
        other.awaitReceived("message");
        await().atMost(Duration.ofMinutes(1)).until(() -> other.received.size() == 16);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aTwoWayPartitionDropsFrames() {
        var one = node();
        var other = node();
        one.reach(other, "before");

        one.transport.block(address -> true);
        assertThat(one.send(other, Lane.MESSAGES, "into the void")).isTrue();
        other.send(one, Lane.MESSAGES, "from beyond");
        one.transport.heal();
        one.send(other, Lane.MESSAGES, "after");
        other.awaitReceived("after");
        other.send(one, Lane.MESSAGES, "back");
        one.awaitReceived("back");

        assertThat(other.received).doesNotContain("into the void");
    }

    @Test
    void noConnectionIsEstablishedDuringATwoWayPartition() {
        var one = node();
        var other = node();
        one.transport.block(address -> true);

        other.send(one, Lane.MESSAGES, "waits");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> other.transport.counters().open.get() == 1);
        assertThat(one.connected).isEmpty();
        one.transport.heal();
        other.reach(one, "healed");
        assertThat(one.connected).contains(other.peer);
        assertThat(other.transport.counters().refused(RefusalReason.TOO_SLOW).sum())
                .isZero();
    }

    @Test
    void aPartitionDropsInboundFrames() {
        var one = node();
        var other = node();
        other.reach(one, "before");
        long heard = one.transport.counters().bytesIn.get();
        one.transport.block(other.peer.address()::equals);
        var lost = "lost".repeat(1000);

        other.send(one, Lane.MESSAGES, lost);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> one.transport.counters().bytesIn.get() > heard + lost.length());
        CompletableFuture.runAsync(one.transport::heal, one.transport.loop()::execute)
                .join();
        other.reach(one, "heard");
        assertThat(one.received).doesNotContain(lost);
    }

    @Test
    void framesSentAfterCloseAreReleased() {
        var one = TestNode.start();
        var other = node();
        one.reach(other, "before");
        one.close();
        var frame = TestNode.frame("after");

        one.transport.send(other.peer.address(), Lane.MESSAGES, frame);

        assertThat(frame.refCnt()).isZero();
    }

    @Test
    void framesSentBeforeCloseArrive() {
        var one = TestNode.start();
        var other = node();
        one.reach(other, "before");

        for (int i = 0; i < 5; i++) {
            one.send(other, Lane.BULK, i + "x".repeat(30_000));
        }
        one.send(other, Lane.BULK, "good-bye");
        one.close();

        other.awaitReceived("good-bye");
    }

    @Test
    void anOversizedFrameIsRejected() {
        var one = node();
        var large = Unpooled.buffer().writeZero(Transport.MAX_FRAME + 1);

        assertThatThrownBy(() -> one.transport.send(one.peer.address(), Lane.BULK, large))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a frame must have 1 to 262144 bytes, but had 262145");
        assertThat(large.refCnt()).isZero();
    }

    @Test
    void aPortInUseIsReported() {
        var one = node();

        assertThatThrownBy(() -> TestNode.startAt(one.peer.address()))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("casty cannot listen at " + one.peer.address());
    }

    @Test
    void aTaskThatFailsDoesNotEndTheLoop() {
        var loop = node().transport.loop();
        var ran = new CountDownLatch(1);

        loop.execute(() -> {
            throw new IllegalStateException("thrown on purpose");
        });
        loop.schedule(1, ran::countDown);

        await().atMost(Duration.ofMinutes(1)).until(() -> ran.getCount() == 0);
    }

    @Test
    void aRejectedPeerMustReconnect() {
        var one = node();
        var other = node();
        one.reach(other, "before");

        one.transport.reject(other.peer, "a test");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> one.transport.counters().malformed.get() == 1);
        one.reach(other, "after");
        assertThat(one.connected).hasSize(2);
    }
}
