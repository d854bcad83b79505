package dev.casty.cluster.certificates;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;

/** An X.509 certificate and its private key. */
public record Credentials(X509Certificate certificate, PrivateKey key) {

    /** Returns whether the key matches the certificate. */
    boolean keyMatches() throws GeneralSecurityException {
        var proof = Signature.getInstance("SHA256withECDSA");
        proof.initSign(key);
        var signed = proof.sign();
        proof.initVerify(certificate.getPublicKey());
        return proof.verify(signed);
    }

    public String certificatePem() {
        try {
            return Pem.write("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the key as unencrypted PKCS #8. */
    public String keyPem() {
        return Pem.write(Pem.KEY, key.getEncoded());
    }

    /** Names the subject, and never reveals the key. */
    @Override
    public String toString() {
        return "the credentials of " + certificate.getSubjectX500Principal();
    }
}
