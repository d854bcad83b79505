package dev.casty.cluster.transport.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import javax.net.ssl.SSLException;

/** The server and client SSL contexts built from a node's certificate, its key and the certificates that it trusts. */
record TlsContexts(SslContext accepting, SslContext dialing) {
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
                    SslContextBuilder.forServer(pem.certificate(), pem.key()).trustManager(pem.authority()),
                    SslContextBuilder.forClient()
                            .keyManager(pem.certificate(), pem.key())
                            .trustManager(pem.authority()));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new SSLException(e); // how Netty reports invalid files
        }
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
        var contexts = new TlsContexts(
                common(server).clientAuth(ClientAuth.REQUIRE).build(),
                // Host names are verified by the node handshake, in the same way on both sides.
                common(client).endpointIdentificationAlgorithm(null).build());
        contexts.selfTest();
        return contexts;
    }

    private static SslContextBuilder common(SslContextBuilder builder) {
        return builder.protocols(PROTOCOL).sslProvider(SslProvider.JDK);
    }

    /** Performs an in-memory handshake, to detect a mismatched key or the wrong CA before the contexts are used. */
    private void selfTest() throws SSLException {
        var client = new EmbeddedChannel(dialing.newHandler(ByteBufAllocator.DEFAULT));
        var server = new EmbeddedChannel(accepting.newHandler(ByteBufAllocator.DEFAULT));
        try {
            for (int i = 0; i < MAX_ROUND_TRIPS; i++) {
                transfer(client, server);
                transfer(server, client);
            }
            if (!server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess()) {
                throw new SSLException("the test handshake did not complete");
            }
        } catch (DecoderException e) {
            throw new SSLException(e.getCause());
        } finally {
            var unusedClient = client.close();
            var unusedServer = server.close();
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
