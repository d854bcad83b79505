package dev.casty.cluster.certificates;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.List;

/** A development certificate authority (CA) that issues the TLS certificates with which nodes join a cluster. */
public final class CertificateAuthority {
    /** The maximum length of a common name (RFC 5280, ub-common-name). */
    static final int MAX_NAME = 64;

    private static final String CURVE = "secp256r1";

    private final Credentials own;

    private CertificateAuthority(Credentials own) {
        this.own = own;
    }

    /** Creates a self-signed CA. */
    public static CertificateAuthority create(String name, Validity validity) {
        try {
            var keys = newKeys();
            var self = UnsignedCertificate.named(name);
            var extensions = X509Extensions.ofAuthority(keys.getPublic());
            var unsigned = new UnsignedCertificate(self, self, keys.getPublic(), validity, extensions);
            return new CertificateAuthority(new Credentials(unsigned.sign(keys.getPrivate()), keys.getPrivate()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Restores an existing CA.
     *
     * @throws GeneralSecurityException if the credentials were not produced by {@link #create}
     */
    static CertificateAuthority of(Credentials own) throws GeneralSecurityException {
        var certificate = own.certificate();
        var identifier = Der.octets(Der.octets(X509Extensions.identifier(certificate.getPublicKey())));
        if (certificate.getBasicConstraints() < 0
                || !Arrays.equals(certificate.getExtensionValue(X509Extensions.SUBJECT_KEY), identifier)) {
            throw new GeneralSecurityException("the certificate is not a CA certificate created by this tool");
        }
        if (!own.keyMatches()) {
            throw new GeneralSecurityException("the key does not match the certificate");
        }
        return new CertificateAuthority(own);
    }

    /** Issues a certificate and a new key for a node with the given hosts. */
    public Credentials issue(String name, List<HostName> hosts, Validity validity) {
        try {
            var keys = newKeys();
            var certificate = own.certificate();
            var extensions = X509Extensions.ofNode(keys.getPublic(), certificate.getPublicKey(), hosts);
            var issuer = certificate.getSubjectX500Principal();
            var unsigned = new UnsignedCertificate(
                    issuer, UnsignedCertificate.named(name), keys.getPublic(), validity, extensions);
            return new Credentials(unsigned.sign(own.key()), keys.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }

    /** Returns the CA's own certificate and key. */
    public Credentials credentials() {
        return own;
    }

    Validity validity() {
        return Validity.of(own.certificate());
    }
}
