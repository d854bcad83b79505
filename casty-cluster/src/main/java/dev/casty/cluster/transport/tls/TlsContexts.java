package dev.casty.cluster.transport.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * The server and client SSL contexts built from a node's certificate, its key and the certificates that it trusts.
 *
 * @param chain the certificates that the node presents, starting with its own
 */
record TlsContexts(SslContext accepting, SslContext dialing, List<X509Certificate> chain) {
    private static final String PROTOCOL = "TLSv1.3";
    /** More round trips than a handshake needs. */
    private static final int MAX_ROUND_TRIPS = 10;

    /**
     * Creates and verifies the contexts.
     *
     * @throws SSLException if no node of the cluster would accept them
     */
    static TlsContexts of(TlsFiles pem) throws SSLException {
        try {
            return create(
                    SslContextBuilder.forServer(open(pem.certificate()), open(pem.key()))
                            .trustManager(open(pem.authority())),
                    SslContextBuilder.forClient()
                            .keyManager(open(pem.certificate()), open(pem.key()))
                            .trustManager(open(pem.authority())));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new SSLException(e); // how Netty reports invalid files
        }
    }

    private static InputStream open(PemFile file) {
        return new ByteArrayInputStream(file.bytes());
    }

    static TlsContexts of(TransportSecurity.Pinned own) {
        var trust = new PinnedTrustManager(own.verifier());
        try {
            return create(
                    SslContextBuilder.forServer(own.key(), own.certificate()).trustManager(trust),
                    SslContextBuilder.forClient()
                            .keyManager(own.key(), own.certificate())
                            .trustManager(trust));
        } catch (SSLException e) {
            throw new IllegalStateException("this JVM can't use TLS 1.3 with a generated certificate: " + e, e);
        }
    }

    private static TlsContexts create(SslContextBuilder server, SslContextBuilder client) throws SSLException {
        var accepting = common(server).clientAuth(ClientAuth.REQUIRE).build();
        // Host names are verified by the node handshake, in the same way on both sides.
        var dialing = common(client).endpointIdentificationAlgorithm(null).build();
        return new TlsContexts(accepting, dialing, selfTest(accepting, dialing));
    }

    private static SslContextBuilder common(SslContextBuilder builder) {
        return builder.protocols(PROTOCOL).sslProvider(SslProvider.JDK);
    }

    /**
     * Performs an in-memory handshake, to detect a mismatched key or the wrong CA before the contexts are used. Returns
     * the certificates that were presented.
     */
    private static List<X509Certificate> selfTest(SslContext accepting, SslContext dialing) throws SSLException {
        var client = new EmbeddedChannel(dialing.newHandler(ByteBufAllocator.DEFAULT));
        var server = new EmbeddedChannel(accepting.newHandler(ByteBufAllocator.DEFAULT));
        try {
            for (int i = 0; i < MAX_ROUND_TRIPS; i++) {
                transfer(client, server);
                transfer(server, client);
            }
            var handler = server.pipeline().get(SslHandler.class);
            if (!handler.handshakeFuture().isSuccess()) {
                throw new SSLException("the test handshake did not complete");
            }
            return Stream.of(handler.engine().getSession().getLocalCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (DecoderException e) {
            throw new SSLException(e.getCause());
        } finally {
            var _ = client.close();
            var _ = server.close();
            client.releaseOutbound();
            server.releaseOutbound();
        }
    }

    static void transfer(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }
}
