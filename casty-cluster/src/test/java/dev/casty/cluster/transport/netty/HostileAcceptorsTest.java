package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.LeakCheck;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.handshake.HandshakeFields;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how a dialing node handles servers that violate the handshake protocol. */
@ExtendWith(LeakCheck.class)
@Slow
class HostileAcceptorsTest {
    private TestNode node = TestNode.start(settings -> settings.handshakes(Duration.ofMinutes(1), 10));
    private ServerSocket server;
    private NodeAddress address;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        address = new NodeAddress("127.0.0.1", server.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        node.close();
        server.close();
    }

    private void answer(byte... bytes) throws IOException {
        node.send(address, Lane.CONTROL, "hello");
        var socket = server.accept();
        socket.getOutputStream().write(bytes);
        awaitEnd(socket);
        socket.close();
    }

    private static void awaitEnd(Socket socket) throws IOException {
        socket.setSoTimeout(20_000);
        while (socket.getInputStream().read() >= 0) {
            // Discard the hello.
        }
    }

    private void expect(RefusalReason reason) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().dropped(Lane.CONTROL).sum() == 1);
        assertThat(node.transport.counters().refused(reason).sum()).isEqualTo(1);
        assertThat(node.connected).isEmpty();
    }

    private static byte[] accepted(int version, String cluster, NodeAddress self) {
        return RawClient.greeting(new HelloReply.Accepted(version, cluster, new Peer(self, 5), 1, 0)::write);
    }

    @Test
    void aGarbageReplyIsMalformed() throws IOException {
        Seeds.forEach(30, seed -> {
            var noise = new byte[500];
            new Random(seed).nextBytes(noise);
            answer(noise);
        });

        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport
                                .counters()
                                .refused(RefusalReason.MALFORMED)
                                .sum()
                        == 30);
        assertThat(node.connected).isEmpty();
    }

    @Test
    void aSilentServerTimesOut() throws IOException {
        node.close();
        node = TestNode.start(settings -> settings.handshakes(Duration.ofMillis(500), 10));
        answer();

        expect(RefusalReason.TOO_SLOW);
    }

    @Test
    void aVersionThatWasNotOfferedIsRefused() throws IOException {
        answer(accepted(3, "test", address));

        expect(RefusalReason.NO_COMMON_VERSION);
        expectToBeTold("this node supports version 2, the peer version 3");
    }

    @Test
    void aVersionMismatchNamesBothVersions() throws IOException {
        var text = "no common protocol version: this node supports versions 2 to 3, the peer version 1";
        answer(RawClient.greeting(new HelloReply.Refused(RefusalReason.NO_COMMON_VERSION, text, address)::write));

        expect(RefusalReason.NO_COMMON_VERSION);
        expectToBeTold(text);
    }

    private void expectToBeTold(String text) {
        await().atMost(Duration.ofMinutes(1)).until(() -> node.unreached.containsKey(address));
        assertThat(node.unreached.get(address).kind()).isEqualTo(ConnectFailure.Kind.REFUSED);
        assertThat(node.unreached.get(address).text()).contains(text, "upgrade the older node");
    }

    @Test
    void aServerFromAnotherClusterIsRefused() throws IOException {
        answer(accepted(2, "another", address));

        expect(RefusalReason.OTHER_CLUSTER);
    }

    @Test
    void aServerWithAnotherAddressIsRefused() throws IOException {
        answer(accepted(2, "test", new NodeAddress("another.example", 7100)));

        expect(RefusalReason.NOT_THIS_NODE);
    }

    @Test
    void anUnknownRefusalCodeStillCountsAsARefusal() throws IOException {
        answer(RawClient.greeting(out -> {
            out.writeByte(77);
            HandshakeFields.write(out, "for a reason that is not known yet");
            HandshakeFields.write(out, address);
        }));

        expect(RefusalReason.UNKNOWN);
    }

    @Test
    void aServerThatClosesTheConnectionIsDialedAgain() throws IOException {
        node.send(address, Lane.CONTROL, "hello");
        server.accept().close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().dropped(Lane.CONTROL).sum() == 1);

        node.send(address, Lane.CONTROL, "hello again");

        server.accept().close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().dropped(Lane.CONTROL).sum() == 2);
        assertThat(node.refused).isEmpty();
    }
}
