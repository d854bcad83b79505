package dev.casty.cluster.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.certificates.Credentials;
import dev.casty.cluster.sharedjournal.identity.NodeIdentity;
import dev.casty.depth.Slow;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each side of a handshake decides by itself whether it trusts the other. */
@Slow
class PinnedTlsTest {
    private static final Credentials SERVER = NodeIdentity.generate();
    private static final Credentials CLIENT = NodeIdentity.generate();

    private static TransportSecurity.Pinned pinned(Credentials own, Credentials... peers) {
        return new TransportSecurity.Pinned(
                own.certificate(),
                own.key(),
                (certificate, age) -> Stream.concat(Stream.of(own), Stream.of(peers))
                        .anyMatch(each -> each.certificate().equals(certificate)));
    }

    private static boolean handshake(TransportSecurity.Pinned dialing, TransportSecurity.Pinned accepting) {
        var client = new EmbeddedChannel(TlsContexts.of(dialing).dialing().newHandler(ByteBufAllocator.DEFAULT));
        var server = new EmbeddedChannel(TlsContexts.of(accepting).accepting().newHandler(ByteBufAllocator.DEFAULT));
        for (int round = 0; round < 5; round++) {
            TlsContexts.transfer(client, server);
            TlsContexts.transfer(server, client);
        }
        return server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess();
    }

    @Test
    void peersThatTrustEachOtherConnect() {
        assertThat(handshake(pinned(CLIENT, SERVER), pinned(SERVER, CLIENT))).isTrue();
    }

    @Test
    void anUnknownClientIsRejected() {
        assertThatThrownBy(() -> handshake(pinned(CLIENT, SERVER), pinned(SERVER)))
                .hasRootCauseInstanceOf(PinnedTrustManager.UnknownPeerException.class);
    }

    @Test
    void anUnknownServerIsRejected() {
        assertThatThrownBy(() -> handshake(pinned(CLIENT), pinned(SERVER, CLIENT)))
                .hasRootCauseInstanceOf(PinnedTrustManager.UnknownPeerException.class);
    }

    @Test
    void aTrustedCertificateIsUselessWithoutItsKey() {
        var stolen = new TransportSecurity.Pinned(CLIENT.certificate(), SERVER.key(), (certificate, age) -> true);

        assertThatThrownBy(() -> TlsContexts.of(stolen)).hasStackTraceContaining("signature");
    }

    @Test
    void theSettingsNeverShowTheKey() {
        assertThat(pinned(CLIENT)).hasToString("Pinned");
    }
}
