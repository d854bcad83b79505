package dev.casty.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.depth.Seeds;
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
import org.slf4j.LoggerFactory;

/** Tests misbehaving clients against a plaintext node. A legitimate peer's connection must survive each of them. */
@ExtendWith(LeakCheck.class)
class HostilePeersTest {
    private static final int MOST_HANDSHAKES = 32;
    private static final int FUZZED = 300;

    private final List<Stranger> strangers = new ArrayList<>();
    private TestNode node;
    private TestNode friend;

    @BeforeEach
    void meet() {
        meet(Duration.ofMinutes(5));
    }

    private void meet(Duration handshakeTimeout) {
        node = TestNode.start(settings -> settings.handshakes(handshakeTimeout, MOST_HANDSHAKES));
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
        strangers.forEach(Stranger::close);
        friend.reach(node, "still here");
        assertThat(friend.connected).hasSize(1);
        friend.close();
        node.close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().open() == 0);
    }

    private Stranger stranger() {
        var stranger = Stranger.connectTo(node);
        strangers.add(stranger);
        return stranger;
    }

    /** Waits for a counter that only the misbehaving clients increase. */
    private void awaitCount(ToLongFunction<TransportCounters> number, long expected) {
        await().atMost(Duration.ofMinutes(1)).until(() -> number.applyAsLong(node.transport.counters()) >= expected);
        assertThat(number.applyAsLong(node.transport.counters())).isEqualTo(expected);
    }

    private void awaitRefused(Refusal reason, long expected) {
        awaitCount(counters -> counters.refused(reason), expected);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void anInvalidHandshakeIsClosedAtTheFirstWrongByte() {
        var stranger = stranger();

        stranger.send(ascii("GET"));

        stranger.awaitEnd();
        awaitRefused(Refusal.MALFORMED, 1);
    }

    @Test
    void anOversizedHandshakeIsRefusedImmediately() {
        var stranger = stranger();

        stranger.send(ascii("CASTY\0\r\n\u0004\u0000"));

        stranger.awaitEnd();
        awaitRefused(Refusal.MALFORMED, 1);
    }

    @Test
    void aHandshakeWithATruncatedFieldIsMalformed() {
        var stranger = stranger();

        stranger.send(Stranger.greeting(out -> {
            VersionRange.SPOKEN.write(out);
            out.writeByte(200).writeZero(3);
        }));

        stranger.awaitEnd();
        awaitRefused(Refusal.MALFORMED, 1);
    }

    @Test
    void anInvalidAddressIsMalformed() {
        var stranger = stranger();

        stranger.send(Stranger.hello(
                VersionRange.SPOKEN, "test", new Peer(new NodeAddress("evil\nhost", 1), 1), node.peer.address()));

        stranger.awaitEnd();
        awaitRefused(Refusal.MALFORMED, 1);
    }

    @Test
    void anotherClusterIsRefusedWithAReason() {
        expectRefusal(Refusal.OTHER_CLUSTER, VersionRange.SPOKEN, "another", node.peer.address());
    }

    @Test
    void anotherVersionIsRefusedWithAReason() {
        expectRefusal(Refusal.NO_COMMON_VERSION, new VersionRange(2, 9), "test", node.peer.address());
    }

    @Test
    void aHelloForAnotherNodeIsRefusedWithAReason() {
        expectRefusal(Refusal.NOT_THIS_NODE, VersionRange.SPOKEN, "test", new NodeAddress("another.example", 7100));
    }

    private void expectRefusal(Refusal reason, VersionRange versions, String cluster, NodeAddress wanted) {
        var stranger = stranger();

        stranger.send(Stranger.hello(versions, cluster, new Peer(new NodeAddress("127.0.0.1", 1), 1), wanted));

        assertThat(stranger.readAnswer())
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
        stranger.awaitEnd();
        awaitRefused(reason, 1);
    }

    @ParameterizedTest(name = "length {0}, lane {1}")
    @CsvSource({"262145, 1", "16777215, 3", "10, 4", "10, 255", "0, 1"})
    void anInvalidFrameClosesTheConnection(int length, int lane) {
        var stranger = Stranger.welcomedBy(node, 1);
        strangers.add(stranger);

        stranger.send(Stranger.frame(length, lane, 10));

        stranger.awaitEnd();
        awaitCount(TransportCounters::malformed, 1);
        assertThat(node.received).containsOnly("hello");
    }

    @Test
    void aTruncatedFrameIsNotDelivered() {
        try (var stranger = Stranger.welcomedBy(node, 1)) {
            stranger.send(Stranger.frame(1_000, 1, 999));
        }

        awaitCount(TransportCounters::truncated, 1);
        assertThat(node.received).containsOnly("hello");
    }

    @Test
    void idleConnectionsDoNotLockOutNewNodes() {
        for (int i = 0; i < 2_000; i++) {
            stranger().send(ascii("CASTY"));
        }

        try (var newcomer = TestNode.start()) {
            newcomer.reach(node, "new here");
        }

        // Newer handshakes evict the oldest ones, and so does the newcomer's.
        awaitRefused(Refusal.TOO_MANY, 2_000 - MOST_HANDSHAKES + 1);
    }

    @Test
    void aTrickledHandshakeStillTimesOut() {
        restartWithShortHandshakeTimeout();
        var stranger = stranger();
        var hello = Stranger.hello(node, 1);

        for (int i = 0; node.transport.counters().refused(Refusal.TOO_SLOW) == 0; i++) {
            assertThat(i).isLessThan(hello.length);
            stranger.send(hello[i]);
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ofMillis(40))
                    .until(() -> true);
        }

        stranger.awaitEnd();
        awaitRefused(Refusal.TOO_SLOW, 1);
    }

    @Test
    void garbageInsteadOfAHandshakeIsRefused() {
        restartWithShortHandshakeTimeout();
        Seeds.forEach(FUZZED, seed -> {
            var random = new Random(seed);
            var hello = Stranger.hello(node, 1);
            var stranger = stranger();
            stranger.send(random.nextBoolean() ? noise(random, 2_000) : damaged(random, hello));
            stranger.send(noise(random, 2_000));
            stranger.awaitEnd();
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
        Seeds.forEach(FUZZED, seed -> {
            var random = new Random(seed);
            var stranger = Stranger.welcomedBy(node, (int) (1 + seed - Seeds.first()));
            strangers.add(stranger);
            var good = Stranger.frame(100, random.nextInt(4), 100);
            stranger.send(good);
            stranger.send(random.nextBoolean() ? noise(random, 2_000) : damaged(random, good));
            // Wherever the decoder is now, these bytes lead to an invalid frame.
            stranger.send(bytesOf(0xff, 2 * Transport.MAX_FRAME));
            stranger.awaitEnd();
        });

        awaitCount(TransportCounters::malformed, FUZZED);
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
                strangers.add(Stranger.welcomedBy(host, port));
            }
            for (int port = 4; port < 100; port++) {
                expectNoRoom(host, port);
            }

            assertThat(host.transport.counters().refused(Refusal.TOO_MANY_NODES))
                    .isEqualTo(96);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open() == 3);
            strangers.removeFirst().close();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open() == 2);
            strangers.add(Stranger.welcomedBy(host, 4));
        }
    }

    private static void expectNoRoom(TestNode host, int port) {
        try (var stranger = Stranger.connectTo(host)) {
            stranger.send(Stranger.hello(host, port));

            assertThat(stranger.readAnswer())
                    .isInstanceOfSatisfying(
                            Answer.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Refusal.TOO_MANY_NODES));
            stranger.awaitEnd();
        }
    }

    /** For example, the peer has restarted and this node hasn't noticed that the old connection is dead. */
    @Test
    void aReconnectReplacesThePreviousConnection() {
        try (var host = TestNode.start(settings -> settings.nodesPerHost(1));
                var former = Stranger.welcomedBy(host, 1)) {
            for (int uid = 100; uid < 120; uid++) {
                var peer = new Peer(new NodeAddress("127.0.0.1", 1), uid);
                strangers.add(Stranger.connectTo(host)
                        .welcomed(Stranger.hello(VersionRange.SPOKEN, "test", peer, host.peer.address())));
            }

            former.awaitEnd();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> host.transport.counters().open() == 1);
            expectNoRoom(host, 2);
        }
    }

    @Test
    void theLimitOfOneHostDoesNotAffectOthers() {
        try (var host = TestNode.start(settings -> settings.nodesPerHost(2));
                var newcomer = TestNode.start()) {
            for (int port = 1; port <= 2; port++) {
                strangers.add(Stranger.connectFrom("127.0.0.2", host).welcomed(Stranger.hello(host, port)));
            }
            var third = Stranger.connectFrom("127.0.0.2", host);
            strangers.add(third);
            third.send(Stranger.hello(host, 3));
            assertThat(third.readAnswer()).isInstanceOf(Answer.Refused.class);

            newcomer.reach(host, "from elsewhere");

            assertThat(host.transport.counters().refused(Refusal.TOO_MANY_NODES))
                    .isEqualTo(1);
        }
    }

    @Test
    void aSilentPeerIsDisconnected() {
        try (var impatient = TestNode.start(settings -> settings.silence(Duration.ofMillis(200)))) {
            var stranger = Stranger.welcomedBy(impatient, 1);

            stranger.awaitEnd();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> impatient.transport.counters().open() == 0);
            stranger.close();
        }
    }

    @Test
    void heartbeatsKeepAnIdleConnectionOpen() {
        try (var impatient = TestNode.start(settings -> settings.silence(Duration.ofSeconds(2)));
                var other = TestNode.start(settings -> settings.silence(Duration.ofSeconds(2)))) {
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
        var log = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(NettyTransport.class);
        logger.setLevel(Level.TRACE);
        logger.setAdditive(false);
        logger.addAppender(log);
        log.start();
        try {
            for (int i = 0; i < 50; i++) {
                stranger().send(ascii("evil"));
                stranger()
                        .send(Stranger.hello(
                                VersionRange.SPOKEN,
                                "evil",
                                new Peer(new NodeAddress("evil", 1), 1),
                                node.peer.address()));
                // Otherwise handshakes could pile up, and be refused as too many.
                strangers.forEach(Stranger::awaitEnd);
                strangers.forEach(Stranger::close);
                strangers.clear();
            }
            awaitRefused(Refusal.MALFORMED, 50);
            awaitRefused(Refusal.OTHER_CLUSTER, 50);
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .hasSize(2)
                .noneMatch(line -> line.contains("evil"));
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.matches("casty: no connection with /127.0.0.1:\\d+: invalid handshake .*"));
    }
}
