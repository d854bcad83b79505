package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.LeakCheck;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.TransportCounters;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.cluster.transport.handshake.VersionRange;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests misbehaving clients against a plaintext node. A legitimate peer's connection must survive each of them. */
@ExtendWith(LeakCheck.class)
@Slow
class HostilePeersTest {
    private static final int MAX_HANDSHAKES = 32;
    private static final int FUZZED = 300;

    private final List<RawClient> clients = new ArrayList<>();
    private TestNode node;
    private TestNode friend;

    @BeforeEach
    void meet() {
        meet(Duration.ofMinutes(5));
    }

    private void meet(Duration handshakeTimeout) {
        node = TestNode.start(settings -> settings.handshakes(handshakeTimeout, MAX_HANDSHAKES));
        friend = TestNode.start();
        friend.reach(node, "hello");
    }

    /** Only for tests that wait for the timeout. In others it could expire first on a busy machine. */
    private void restartWithShortHandshakeTimeout() {
        theFriendsConnectionHasStayed();
        meet(Duration.ofMillis(500));
    }

    @AfterEach
    void theFriendsConnectionHasStayed() {
        clients.forEach(RawClient::close);
        friend.reach(node, "still here");
        assertThat(friend.connected).hasSize(1);
        friend.close();
        node.close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().open.get() == 0);
    }

    private RawClient client() {
        var client = RawClient.connectTo(node);
        clients.add(client);
        return client;
    }

    /** Waits for a counter that only the misbehaving clients increase. */
    private void awaitCount(ToLongFunction<TransportCounters> number, long expected) {
        await().atMost(Duration.ofMinutes(1)).until(() -> number.applyAsLong(node.transport.counters()) >= expected);
        assertThat(number.applyAsLong(node.transport.counters())).isEqualTo(expected);
    }

    private void awaitRefused(RefusalReason reason, long expected) {
        awaitCount(counters -> counters.refused(reason).sum(), expected);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void anInvalidHandshakeIsClosedAtTheFirstWrongByte() {
        var client = client();

        client.send(ascii("GET"));

        client.awaitClose();
        awaitRefused(RefusalReason.MALFORMED, 1);
    }

    @Test
    void anOversizedHandshakeIsRefusedImmediately() {
        var client = client();

        client.send(ascii("CASTY\0\r\n\u0004\u0000"));

        client.awaitClose();
        awaitRefused(RefusalReason.MALFORMED, 1);
    }

    @Test
    void aHandshakeWithATruncatedFieldIsMalformed() {
        var client = client();

        client.send(RawClient.greeting(out -> {
            VersionRange.SUPPORTED.write(out);
            out.writeByte(200).writeZero(3);
        }));

        client.awaitClose();
        awaitRefused(RefusalReason.MALFORMED, 1);
    }

    @Test
    void anInvalidAddressIsMalformed() {
        var client = client();

        client.send(RawClient.hello(
                VersionRange.SUPPORTED, "test", new Peer(new NodeAddress("evil\nhost", 1), 1), node.peer.address()));

        client.awaitClose();
        awaitRefused(RefusalReason.MALFORMED, 1);
    }

    @Test
    void anotherClusterIsRefusedWithAReason() {
        expectRefusal(RefusalReason.OTHER_CLUSTER, VersionRange.SUPPORTED, "another", node.peer.address());
    }

    @Test
    void anotherVersionIsRefusedWithAReason() {
        expectRefusal(RefusalReason.NO_COMMON_VERSION, new VersionRange(3, 9), "test", node.peer.address());
    }

    @Test
    void protocol1IsRefusedWithAReason() {
        expectRefusal(RefusalReason.NO_COMMON_VERSION, new VersionRange(1, 1), "test", node.peer.address());
    }

    @Test
    void aHelloForAnotherNodeIsRefusedWithAReason() {
        expectRefusal(
                RefusalReason.NOT_THIS_NODE, VersionRange.SUPPORTED, "test", new NodeAddress("another.example", 7100));
    }

    private void expectRefusal(RefusalReason reason, VersionRange versions, String cluster, NodeAddress wanted) {
        var client = client();

        client.send(RawClient.hello(versions, cluster, new Peer(new NodeAddress("127.0.0.1", 1), 1), wanted));

        assertThat(client.readAnswer())
                .isInstanceOfSatisfying(
                        HelloReply.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
        client.awaitClose();
        awaitRefused(reason, 1);
    }

    @ParameterizedTest(name = "length {0}, lane {1}")
    @CsvSource({"262145, 1", "16777215, 3", "10, 4", "10, 255", "0, 1"})
    void anInvalidFrameClosesTheConnection(int length, int lane) {
        var client = RawClient.acceptedBy(node, 1);
        clients.add(client);

        client.send(RawClient.frame(length, lane, 10));

        client.awaitClose();
        awaitCount(counters -> counters.malformed.get(), 1);
        assertThat(node.received).containsOnly("hello");
    }

    @Test
    void aTruncatedFrameIsNotDelivered() {
        try (var client = RawClient.acceptedBy(node, 1)) {
            client.send(RawClient.frame(1_000, 1, 999));
        }

        awaitCount(counters -> counters.truncated.get(), 1);
        assertThat(node.received).containsOnly("hello");
    }

    @Test
    void idleConnectionsDoNotLockOutNewNodes() {
        for (int i = 0; i < 2_000; i++) {
            client().send(ascii("CASTY"));
        }

        try (var newcomer = TestNode.start()) {
            newcomer.reach(node, "new here");
        }

        // Newer handshakes evict the oldest ones, and so does the newcomer's.
        awaitRefused(RefusalReason.TOO_MANY, 2_000 - MAX_HANDSHAKES + 1);
    }

    @Test
    void aTrickledHandshakeStillTimesOut() {
        restartWithShortHandshakeTimeout();
        var client = client();
        var hello = RawClient.hello(node, 1);

        for (int i = 0;
                node.transport.counters().refused(RefusalReason.TOO_SLOW).sum() == 0;
                i++) {
            assertThat(i).isLessThan(hello.length);
            client.send(hello[i]);
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ofMillis(40))
                    .until(() -> true);
        }

        client.awaitClose();
        awaitRefused(RefusalReason.TOO_SLOW, 1);
    }

    @Test
    void garbageInsteadOfAHandshakeIsRefused() {
        restartWithShortHandshakeTimeout();
        Seeds.forEach(FUZZED, seed -> {
            var random = new Random(seed);
            var hello = RawClient.hello(node, 1);
            var client = client();
            client.send(random.nextBoolean() ? noise(random, 2_000) : damaged(random, hello));
            client.send(noise(random, 2_000));
            client.awaitClose();
        });

        assertThat(node.received).containsOnly("hello");
    }

    /** Changes one to three bytes, so the result may still be valid. */
    private static byte[] damaged(Random random, byte[] bytes) {
        var changed = bytes.clone();
        for (int i = 0; i <= random.nextInt(3); i++) {
            changed[random.nextInt(changed.length)] = (byte) random.nextInt();
        }
        return changed;
    }

    private static byte[] noise(Random random, int most) {
        var bytes = new byte[1 + random.nextInt(most)];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void garbageAfterTheHandshakeClosesTheConnection() {
        long runs = Seeds.forEach(FUZZED, seed -> {
            var random = new Random(seed);
            var client = RawClient.acceptedBy(node, (int) (1 + seed - Seeds.first()));
            clients.add(client);
            var good = RawClient.frame(100, random.nextInt(4), 100);
            client.send(good);
            client.send(random.nextBoolean() ? noise(random, 2_000) : damaged(random, good));
            // Wherever the decoder is now, these bytes lead to an invalid frame.
            client.send(bytesOf(0xff, 2 * Transport.MAX_FRAME));
            client.awaitClose();
        });

        awaitCount(counters -> counters.malformed.get(), runs);
    }

    private static byte[] bytesOf(int value, int count) {
        var bytes = new byte[count];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    @Test
    void connectionsPerHostAreLimited() {
        try (var host = TestNode.start(settings -> settings.nodesPerHost(3))) {
            for (int port = 1; port <= 3; port++) {
                clients.add(RawClient.acceptedBy(host, port));
            }
            for (int port = 4; port < 100; port++) {
                expectNoRoom(host, port);
            }

            assertThat(host.transport
                            .counters()
                            .refused(RefusalReason.TOO_MANY_NODES)
                            .sum())
                    .isEqualTo(96);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open.get() == 3);
            clients.removeFirst().close();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open.get() == 2);
            clients.add(RawClient.acceptedBy(host, 4));
        }
    }

    private static void expectNoRoom(TestNode host, int port) {
        try (var client = RawClient.connectTo(host)) {
            client.send(RawClient.hello(host, port));

            assertThat(client.readAnswer())
                    .isInstanceOfSatisfying(
                            HelloReply.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(RefusalReason.TOO_MANY_NODES));
            client.awaitClose();
        }
    }

    /** For example, the peer has restarted and this node hasn't noticed that the old connection is dead. */
    @Test
    void aReconnectReplacesThePreviousConnection() {
        try (var host = TestNode.start(settings -> settings.nodesPerHost(1));
                var former = RawClient.acceptedBy(host, 1)) {
            for (int uid = 100; uid < 120; uid++) {
                var peer = new Peer(new NodeAddress("127.0.0.1", 1), uid);
                clients.add(RawClient.connectTo(host)
                        .handshake(RawClient.hello(VersionRange.SUPPORTED, "test", peer, host.peer.address())));
            }

            former.awaitClose();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open.get() == 1);
            expectNoRoom(host, 2);
        }
    }

    @Test
    void theLimitOfOneHostDoesNotAffectOthers() {
        try (var host = TestNode.start(settings -> settings.nodesPerHost(2));
                var newcomer = TestNode.start()) {
            for (int port = 1; port <= 2; port++) {
                clients.add(RawClient.connectFrom("127.0.0.2", host).handshake(RawClient.hello(host, port)));
            }
            var third = RawClient.connectFrom("127.0.0.2", host);
            clients.add(third);
            third.send(RawClient.hello(host, 3));
            assertThat(third.readAnswer()).isInstanceOf(HelloReply.Refused.class);

            newcomer.reach(host, "from elsewhere");

            assertThat(host.transport
                            .counters()
                            .refused(RefusalReason.TOO_MANY_NODES)
                            .sum())
                    .isEqualTo(1);
        }
    }

    @Test
    void aSilentPeerIsDisconnected() {
        try (var impatient = TestNode.start(settings -> settings.idleTimeout(Duration.ofMillis(200)))) {
            var client = RawClient.acceptedBy(impatient, 1);

            client.awaitClose();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> impatient.transport.counters().open.get() == 0);
            client.close();
        }
    }

    @Test
    void heartbeatsKeepAnIdleConnectionOpen() {
        try (var impatient = TestNode.start(settings -> settings.idleTimeout(Duration.ofSeconds(2)));
                var other = TestNode.start(settings -> settings.idleTimeout(Duration.ofSeconds(2)))) {
            impatient.reach(other, "hello");

            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ofSeconds(5))
                    .until(() -> true);

            other.reach(impatient, "still here");
            assertThat(impatient.connected).hasSize(1);
            assertThat(impatient.received).containsOnly("still here");
        }
    }

    @Test
    void peerInputNeverAppearsInTheLog() {
        var log = new CapturedLog(Level.TRACE, NettyTransport.class.getName());
        try (log) {
            for (int i = 0; i < 50; i++) {
                client().send(ascii("evil"));
                client().send(RawClient.hello(
                        VersionRange.SUPPORTED, "evil", new Peer(new NodeAddress("evil", 1), 1), node.peer.address()));
                // Otherwise handshakes could pile up, and be refused as too many.
                clients.forEach(RawClient::awaitClose);
                clients.forEach(RawClient::close);
                clients.clear();
            }
            awaitRefused(RefusalReason.MALFORMED, 50);
            awaitRefused(RefusalReason.OTHER_CLUSTER, 50);
        }

        assertThat(log.messages())
                .hasSize(2)
                .noneMatch(line -> line.contains("evil"))
                .anyMatch(line -> line.matches("casty: no connection with /127.0.0.1:\\d+: invalid handshake .*"));
    }
}
