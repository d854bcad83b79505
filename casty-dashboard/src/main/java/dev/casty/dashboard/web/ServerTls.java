package dev.casty.dashboard.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/** Builds the TLS context of the dashboard's server from PEM files. */
final class ServerTls {
    private ServerTls() {}

    /**
     * Loads a certificate and its key.
     *
     * @throws IllegalArgumentException if a file can't be read or parsed
     */
    static SSLContext load(Path certificate, Path key) {
        try (var keyFile = Files.newInputStream(key)) {
            var builder = SslContextBuilder.forServer(new ByteArrayInputStream(readCertificates(certificate)), keyFile);
            return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the dashboard can't use the certificate " + certificate + " with the key " + key + ": " + e, e);
        }
    }

    /** Replaces labels such as {@code X509 CERTIFICATE}, which Netty 4.2.22 would skip, with the standard one. */
    private static byte[] readCertificates(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1)
                .replaceAll("(-BEGIN|-END) [A-Z0-9.]++ CERTIFICATE-", "$1 CERTIFICATE-")
                .getBytes(ISO_8859_1);
    }
}
