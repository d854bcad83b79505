package dev.casty.tests.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.MemberEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the memory of a node under thousands of hostile connections, while a peer keeps sending it asks. */
@Slow
@Rotating
class ConnectionFloodTest {
    /** Enough connections to fill the node's bounded buffers for unknown clients before the measurement. */
    private static final int FIRST = 500;

    private static final int CROWD = FIRST + Depth.of(475, 9_500, 190_000);
    /** The number of connections in the more expensive scenarios. */
    private static final int SOME = Depth.of(125, 1_000, 9_500);

    private static final int FRAMES = 5;
    private static final int LANES = 4;
    private static final byte[] HANDSHAKE_PREFIX = "CASTY".getBytes(StandardCharsets.US_ASCII);
    /** File descriptors reserved for the rest of this process. */
    private static final int OTHER_FILES = 500;
    /** The allowed growth in memory, regardless of the number of connections. */
    private static final long MAX_BYTES = 4 << 20;
    /** The allowed growth while the node remembers the address of each admitted client, which it does for a minute. */
    private static final long MAX_BYTES_WITH_ADDRESSES = Math.max(6 << 20, 2_000L * SOME);

    @TempDir
    private Path logs;

    private final List<Intruder> crowd = new ArrayList<>();
    private final List<MemberEvent> events = new CopyOnWriteArrayList<>();
    private WatchedNode node;
    private ClusterSystem peer;
    private AskLoad load;

    @BeforeEach
    void startNodes() {
        node = WatchedNode.start(logs);
        peer = ClusterSystem.start(ClusterConfig.lan()
                .port(0)
                .seeds(node.address().getHostString() + ":" + node.address().getPort())
                .build());
        var _ = peer.onMemberEvent(events::add);
        load = new AskLoad(peer.actor(
                Doorkeeper.NAME,
                DoorkeeperRef.spec().scope(ClusterScope.cluster().onThisNode())));
        load.start();
    }

    @AfterEach
    void stopNodes() throws InterruptedException {
        crowd.forEach(Intruder::close);
        load.stop();
        peer.close();
        node.close();
    }

    private void check(String what, long max, long before, long during, long after) throws InterruptedException {
        load.stop();
        System.out.printf(
                "%,d strangers %s: %,d kB in use before, %+,d kB meanwhile, %+,d kB after; another node: %s%n",
                crowd.size(), what, before >> 10, during - before >> 10, after - before >> 10, load);
        assertThat(load.failures()).isEmpty();
        assertThat(events).isEmpty();
        assertThat(during - before).isLessThan(max);
        assertThat(after - before).isLessThan(max);
    }

    /** Returns the number of connections, limited by the available file descriptors. */
    private static int size() {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return (int) Math.min(CROWD, system.getMaxFileDescriptorCount() - OTHER_FILES);
    }

    private Intruder intruder() {
        var intruder = new Intruder(node.address(), "127.0.1." + (1 + crowd.size() % 10));
        crowd.add(intruder);
        return intruder;
    }

    @Test
    void tenThousandStalledHandshakesUseBoundedMemory() throws InterruptedException {
        hold(FIRST);
        long before = node.usedBytes("before");

        hold(size());
        long during = node.usedBytes("during");
        crowd.forEach(Intruder::close);

        check("begin a handshake and do no more", MAX_BYTES, before, during, node.usedBytes("after"));
    }

    private void hold(int until) {
        while (crowd.size() < until) {
            intruder().send(HANDSHAKE_PREFIX);
        }
    }

    @Test
    void thousandsOfByteByByteHandshakesUseBoundedMemory() throws InterruptedException {
        hold(FIRST);
        long before = node.usedBytes("before");

        while (crowd.size() < FIRST + SOME) {
            intruder();
            sendOneByteMore();
        }
        long during = node.usedBytes("during");
        crowd.forEach(Intruder::close);

        check("send a handshake byte by byte", MAX_BYTES, before, during, node.usedBytes("after"));
    }

    /** Sends on some of the newest connections, most of which have not timed out yet. */
    private void sendOneByteMore() {
        for (int i = crowd.size() - 1; i >= Math.max(FIRST, crowd.size() - 300); i -= 10) {
            var hello = crowd.get(i).hello(i);
            crowd.get(i).send(hello[(crowd.size() - 1 - i) / 10]);
        }
    }

    @Test
    void thousandsOfAdmittedClientsSendingGarbageUseLittleMemory() throws InterruptedException {
        var random = new Random(1);
        enter(random, FIRST);
        long before = node.usedBytes("before");

        enter(random, FIRST + SOME);
        long during = node.usedBytes("during");
        crowd.forEach(Intruder::close);

        check("are let in and send noise", MAX_BYTES_WITH_ADDRESSES, before, during, node.usedBytes("after"));
        if (Depth.isBeforeRelease()) {
            Awaitility.await("the node to forget the addresses")
                    .pollInterval(Duration.ofSeconds(5))
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> node.usedBytes("at" + System.nanoTime()) - before < MAX_BYTES);
        }
    }

    /** Each client poses as a different node. Some send session frames that contain garbage. */
    private void enter(Random random, int until) {
        while (crowd.size() < until) {
            var intruder = intruder();
            long to = intruder.handshake(crowd.size());
            for (int number = 1; number <= FRAMES; number++) {
                var noise = new byte[1 + random.nextInt(2_000)];
                random.nextBytes(noise);
                var content = random.nextBoolean() ? noise : Intruder.part(to, 1, number, noise);
                intruder.send(Intruder.frame(random.nextInt(LANES), content));
            }
        }
    }
}
