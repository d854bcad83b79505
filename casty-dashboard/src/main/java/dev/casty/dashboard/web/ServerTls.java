package dev.casty.dashboard.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the TLS context of the dashboard's server from PEM files. */
final class ServerTls {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    // Both are more than a handshake needs.
    private static final int MAX_RECORDS = 16;
    private static final int BUFFER_BYTES = 64 * 1024;

    private ServerTls() {}

    /**
     * Loads a certificate and its key. A pair that no client would accept causes only a warning, because the
     * application can run without its dashboard.
     *
     * @throws IllegalArgumentException if a file can't be read or parsed
     */
    static SSLContext load(Path certificate, Path key) {
        byte[] chain;
        SSLContext server;
        try (var keyFile = Files.newInputStream(key)) {
            chain = readCertificates(certificate);
            server = build(SslContextBuilder.forServer(new ByteArrayInputStream(chain), keyFile));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the dashboard can't use the certificate " + certificate + " with the key " + key + ": " + e, e);
        }
        try {
            handshake(build(SslContextBuilder.forClient().trustManager(new ByteArrayInputStream(chain))), server);
        } catch (SSLException | IllegalArgumentException e) {
            LOG.warn(
                    "The dashboard failed a test of its TLS handshake, so clients may be unable to connect. Check that"
                            + " the key {} belongs to the certificate {}: {}",
                    key,
                    certificate,
                    e.getMessage());
        }
        return server;
    }

    /** Replaces labels such as {@code X509 CERTIFICATE}, which Netty 4.2.22 would skip, with the standard one. */
    private static byte[] readCertificates(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1)
                .replaceAll("(-BEGIN|-END) [A-Z0-9.]++ CERTIFICATE-", "$1 CERTIFICATE-")
                .getBytes(ISO_8859_1);
    }

    private static SSLContext build(SslContextBuilder builder) throws SSLException {
        return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
    }

    /** Performs a handshake in memory, and throws if either side rejects it. */
    private static void handshake(SSLContext clientContext, SSLContext serverContext) throws SSLException {
        var client = clientContext.createSSLEngine();
        client.setUseClientMode(true);
        var server = serverContext.createSSLEngine();
        server.setUseClientMode(false);
        var toClient = ByteBuffer.allocate(BUFFER_BYTES);
        var toServer = ByteBuffer.allocate(BUFFER_BYTES);
        for (int i = 0; i < MAX_RECORDS; i++) {
            exchangeRecord(client, toClient, toServer);
            exchangeRecord(server, toServer, toClient);
        }
    }

    private static void exchangeRecord(SSLEngine engine, ByteBuffer incoming, ByteBuffer outgoing) throws SSLException {
        engine.unwrap(incoming.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        incoming.compact();
        for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), outgoing);
    }
}
