package dev.casty.cluster.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Arrays;

/** A snapshot of the contents of a node's certificate, key and CA files. */
final class TlsFiles {
    private final byte[] certificate;
    private final byte[] key;
    private final byte[] authority;

    private TlsFiles(byte[] certificate, byte[] key, byte[] authority) {
        this.certificate = certificate;
        this.key = key;
        this.authority = authority;
    }

    static TlsFiles read(TransportSecurity.MutualTls files) throws IOException {
        return new TlsFiles(
                Files.readAllBytes(files.certificate()),
                PrivateKeyPem.toPkcs8(Files.readAllBytes(files.key())),
                Files.readAllBytes(files.authority()));
    }

    InputStream certificate() {
        return new ByteArrayInputStream(certificate);
    }

    InputStream key() {
        return new ByteArrayInputStream(key);
    }

    InputStream authority() {
        return new ByteArrayInputStream(authority);
    }

    boolean isSame(TlsFiles other) {
        return Arrays.equals(certificate, other.certificate)
                && Arrays.equals(key, other.key)
                && Arrays.equals(authority, other.authority);
    }
}
