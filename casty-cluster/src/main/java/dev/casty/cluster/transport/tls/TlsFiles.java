package dev.casty.cluster.transport.tls;

import java.nio.charset.StandardCharsets;

/** A snapshot of the contents of a node's certificate, key and CA files. The key is in PKCS #8. */
record TlsFiles(PemFile certificate, PemFile key, PemFile authority) {

    static TlsFiles read(TransportSecurity.MutualTls files) throws TlsFileException {
        return new TlsFiles(
                PemFile.read(files.certificate()), toPkcs8(PemFile.read(files.key())), PemFile.read(files.authority()));
    }

    private static PemFile toPkcs8(PemFile key) throws TlsFileException {
        try {
            return new PemFile(key.path(), new String(PrivateKeyPem.toPkcs8(key.bytes()), StandardCharsets.ISO_8859_1));
        } catch (PrivateKeyPem.UnusableKeyException e) {
            throw new TlsFileException(key.path(), String.valueOf(e.getMessage()), e);
        }
    }
}
