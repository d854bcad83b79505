package dev.casty.cluster.sharedjournal.identity;

import dev.casty.cluster.certificates.CertificateAuthority;
import dev.casty.cluster.certificates.Credentials;
import dev.casty.cluster.certificates.HostName;
import dev.casty.cluster.certificates.Validity;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/** Creates the key and the certificate of one process, which exist only in its memory. */
public final class NodeIdentity {
    private static final String NAME = "casty-node";

    /** A certificate is valid for as long as it is published, so it has no expiry date (RFC 5280 §4.1.2.5). */
    private static final Validity ALWAYS = new Validity(Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"));

    private NodeIdentity() {}

    /** Returns new credentials. Their issuer's key is discarded, because no peer checks the signature. */
    public static Credentials generate() {
        return CertificateAuthority.create("casty", ALWAYS).issue(NAME, List.of(HostName.dns(NAME)), ALWAYS);
    }

    /** Returns the SHA-256 hash of a certificate, in hexadecimal. */
    static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate can't be hashed", e);
        }
    }
}
