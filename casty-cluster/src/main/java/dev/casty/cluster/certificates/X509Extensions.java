package dev.casty.cluster.certificates;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.List;

/** Builds the DER-encoded X.509 extensions (RFC 5280 §4.2) of CA and node certificates. */
final class X509Extensions {
    static final String SUBJECT_KEY = "2.5.29.14";

    private static final int DIGITAL_SIGNATURE = 0x80;
    private static final int SIGN_CERTIFICATES_AND_REVOCATIONS = 0x06;

    private X509Extensions() {}

    /** Returns the extensions of a CA that may sign nodes but no other CAs. */
    static List<byte[]> ofAuthority(PublicKey key) {
        return List.of(
                critical("2.5.29.19", Der.sequence(Der.TRUE, Der.integer(BigInteger.ZERO))),
                critical("2.5.29.15", Der.bits(1, new byte[] {SIGN_CERTIFICATES_AND_REVOCATIONS})),
                plain(SUBJECT_KEY, Der.octets(identifier(key))));
    }

    /** Returns the extensions of a node, which acts as both TLS client and server. */
    static List<byte[]> ofNode(PublicKey key, PublicKey authority, List<HostName> hosts) {
        return List.of(
                critical("2.5.29.19", Der.sequence()),
                critical("2.5.29.15", Der.bits(7, new byte[] {(byte) DIGITAL_SIGNATURE})),
                plain("2.5.29.37", Der.sequence(Der.oid("1.3.6.1.5.5.7.3.1"), Der.oid("1.3.6.1.5.5.7.3.2"))),
                plain(
                        "2.5.29.17",
                        Der.sequence(hosts.stream().map(HostName::der).toList())),
                plain(SUBJECT_KEY, Der.octets(identifier(key))),
                plain("2.5.29.35", Der.sequence(Der.implicit(0, identifier(authority)))));
    }

    /** Returns a key identifier: the hash of the key (RFC 7093 §2, method 4). */
    static byte[] identifier(PublicKey key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A verifier that doesn't understand a critical extension must reject the certificate. */
    private static byte[] critical(String oid, byte[] content) {
        return Der.sequence(Der.oid(oid), Der.TRUE, Der.octets(content));
    }

    private static byte[] plain(String oid, byte[] content) {
        return Der.sequence(Der.oid(oid), Der.octets(content));
    }
}
