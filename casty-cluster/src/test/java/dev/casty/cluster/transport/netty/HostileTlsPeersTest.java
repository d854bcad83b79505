package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.transport.LeakCheck;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.cluster.transport.tls.TestAuthority;
import dev.casty.cluster.transport.tls.TransportSecurity;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests misbehaving clients against a node with TLS. A legitimate peer's connection must survive each of them. */
@ExtendWith(LeakCheck.class)
@Slow
class HostileTlsPeersTest {
    private static final String HERE = "127.0.0.1";
    private static final int MAX_HANDSHAKES = 32;

    @TempDir
    private Path files;

    private final TestAuthority authority = new TestAuthority("the cluster's");
    private final List<RawClient> strangers = new ArrayList<>();
    private TestNode node;
    private TestNode friend;

    @BeforeEach
    void meet() {
        meet(Duration.ofMinutes(1));
    }

    private void meet(Duration handshakeTimeout) {
        node = TestNode.start(settings -> settings.security(authority.issue(files.resolve("node"), HERE))
                .handshakes(handshakeTimeout, MAX_HANDSHAKES));
        friend = TestNode.start(settings -> settings.security(authority.issue(files.resolve("friend"), HERE)));
        friend.reach(node, "hello");
    }

    /** Only for tests that wait for the timeout. In others it could expire first on a busy machine. */
    private void restartWithShortHandshakeTimeout() {
        theFriendsConnectionHasStayed();
        meet(Duration.ofSeconds(1));
    }

    @AfterEach
    void theFriendsConnectionHasStayed() {
        strangers.forEach(RawClient::close);
        friend.reach(node, "still here");
        assertThat(friend.connected).hasSize(1);
        assertThat(node.received).containsOnly("hello", "still here");
        friend.close();
        node.close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().open.get() == 0);
    }

    private RawClient stranger() {
        var stranger = RawClient.connectTo(node);
        strangers.add(stranger);
        return stranger;
    }

    private void awaitRefused(RefusalReason reason, long expected) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.transport.counters().refused(reason).sum() >= expected);
        assertThat(node.transport.counters().refused(reason).sum()).isEqualTo(expected);
    }

    @Test
    void aPlaintextHelloIsRefusedInPlaintext() {
        var stranger = stranger();

        stranger.send(RawClient.hello(node, 1));

        assertThat(stranger.readAnswer())
                .isInstanceOfSatisfying(
                        HelloReply.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(RefusalReason.TLS_REQUIRED));
        stranger.awaitClose();
        awaitRefused(RefusalReason.TLS_REQUIRED, 1);
    }

    @Test
    void garbageIsRefused() {
        restartWithShortHandshakeTimeout();
        int strangers = Depth.scaled(200);
        long before = refusals();
        long runs = Seeds.forEach(strangers, seed -> {
            var noise = new byte[2_000];
            new Random(seed).nextBytes(noise);
            noise[0] = seed % 2 == 0 ? 22 : noise[0];
            var stranger = stranger();
            stranger.send(noise);
            stranger.awaitClose();
        });

        await().atMost(Duration.ofMinutes(1)).until(() -> refusals() == before + runs);
    }

    private long refusals() {
        return Stream.of(RefusalReason.values())
                .mapToLong(each -> node.transport.counters().refused(each).sum())
                .sum();
    }

    @Test
    void aClientWithoutACertificateIsRefused() throws SSLException {
        connect(tls().build(), "TLSv1.3", RawClient.hello(node, 1));

        awaitRefused(RefusalReason.UNTRUSTED, 1);
    }

    @Test
    void anOldTlsVersionIsRefused() throws SSLException {
        var own = authority.issue(files.resolve("old"), HERE);

        connect(with(own), "TLSv1.2", RawClient.hello(node, 1));

        awaitRefused(RefusalReason.UNTRUSTED, 1);
    }

    @Test
    void anExpiredCertificateIsNotTrusted() throws SSLException {
        var own = authority.issue(files.resolve("old"), Duration.ofHours(-1), HERE);

        connect(with(own), "TLSv1.3", RawClient.hello(node, 1));

        awaitRefused(RefusalReason.UNTRUSTED, 1);
    }

    private static SslContext with(TransportSecurity.MutualTls own) throws SSLException {
        return tls().keyManager(own.certificate().toFile(), own.key().toFile()).build();
    }

    private static SslContextBuilder tls() {
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null);
    }

    private void connect(SslContext client, String version, byte[] bytes) {
        try (var stranger = new RawTlsClient(client, version, node)) {
            stranger.sendAndAwaitEnd(bytes);
        }
    }

    /** Each one costs the node the first part of a TLS handshake. */
    @Test
    void abandonedHandshakesDoNotLockOutNewNodes() throws SSLException {
        restartWithShortHandshakeTimeout();
        var client = tls().build();
        for (int i = 0; i < 300; i++) {
            stranger().send(RawTlsClient.firstFlight(client));
        }

        try (var newcomer =
                TestNode.start(settings -> settings.security(authority.issue(files.resolve("new"), HERE)))) {
            newcomer.reach(node, "hello");
        }

        strangers.forEach(RawClient::awaitClose);
    }

    @Test
    void garbageIsRefusedEvenWithAValidCertificate() throws SSLException {
        var own = authority.issue(files.resolve("own"), HERE);

        connect(with(own), "TLSv1.3", "what is this?".getBytes(StandardCharsets.US_ASCII));

        awaitRefused(RefusalReason.MALFORMED, 1);
    }
}
