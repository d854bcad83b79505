package dev.casty.cluster.certificates;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * The contents of an X.509 certificate before signing (TBSCertificate, RFC 5280 §4.1). It is encoded here because the
 * JDK has no public API for creating certificates.
 */
record UnsignedCertificate(
        X500Principal issuer, X500Principal subject, PublicKey key, Validity validity, List<byte[]> extensions) {
    private static final int SERIAL_BITS = 128;
    private static final byte[] VERSION_3 = Der.explicit(0, Der.integer(BigInteger.TWO));
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));

    X509Certificate sign(PrivateKey by) throws GeneralSecurityException {
        var content = content();
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(by);
        signature.update(content);
        var der = Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(0, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    private byte[] content() {
        return Der.sequence(
                VERSION_3,
                Der.integer(serial()),
                ECDSA_WITH_SHA256,
                issuer.getEncoded(),
                Der.sequence(Der.time(validity.from()), Der.time(validity.to())),
                subject.getEncoded(),
                key.getEncoded(),
                Der.explicit(3, Der.sequence(extensions)));
    }

    /** Returns a random serial number, so that issued ones needn't be tracked. RFC 5280 forbids zero. */
    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom()).max(BigInteger.ONE);
    }

    /** Returns a distinguished name that consists only of a UTF-8 common name. */
    static X500Principal named(String commonName) {
        return new X500Principal(Der.sequence(Der.set(Der.sequence(Der.oid("2.5.4.3"), Der.utf8(commonName)))));
    }
}
