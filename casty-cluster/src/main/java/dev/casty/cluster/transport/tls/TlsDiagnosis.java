package dev.casty.cluster.transport.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Finds the file that has made a node's test handshake fail, because the exceptions of Netty and the JDK name none. It
 * runs only after such a failure, so it never rejects files that work.
 */
final class TlsDiagnosis {
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final List<String> SERVER_AND_CLIENT = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    private TlsDiagnosis() {}

    /** Returns the first fault. One that is not recognized is attributed to the certificate. */
    static TlsFileException explain(TlsFiles files, SSLException failure, Instant now) {
        try {
            var chain = files.certificate().certificates();
            var key = privateKey(files.key());
            var trusted = files.authority().certificates();
            checkKey(files, key, chain);
            checkOrder(files.certificate(), chain);
            checkUsage(files.certificate(), chain.getFirst());
            checkIssuer(files, chain, trusted);
            checkDates(files.certificate(), chain, now);
        } catch (TlsFileException found) {
            found.addSuppressed(failure);
            return found;
        }
        // The files are local, so the exception can be shown in full.
        return new TlsFileException(
                files.certificate().path(),
                "a test handshake with this certificate has failed: " + failure.getMessage(),
                failure);
    }

    private static PrivateKey privateKey(PemFile file) throws TlsFileException {
        var encoded = new PKCS8EncodedKeySpec(file.pkcs8());
        var key = parse(encoded, "EC").or(() -> parse(encoded, "RSA"));
        if (key.isPresent()) {
            return key.get();
        }
        for (var algorithm : List.of("Ed25519", "Ed448", "RSASSA-PSS", "DSA", "X25519", "X448")) {
            if (parse(encoded, algorithm).isPresent()) {
                throw file.fault("the key's algorithm " + algorithm + " is not supported. Use an EC or RSA key");
            }
        }
        throw file.fault("the key is corrupt, or is neither an EC nor an RSA key");
    }

    private static Optional<PrivateKey> parse(PKCS8EncodedKeySpec encoded, String algorithm) {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(encoded));
        } catch (GeneralSecurityException another) {
            return Optional.empty();
        }
    }

    private static void checkKey(TlsFiles files, PrivateKey key, List<X509Certificate> chain) throws TlsFileException {
        if (matches(files.key(), key, chain.getFirst())) {
            return;
        }
        for (var each : chain) {
            if (matches(files.key(), key, each)) {
                throw files.certificate()
                        .fault("the certificates are in the wrong order. The node's own must come first");
            }
        }
        throw files.key()
                .fault("the key does not belong to the certificate of "
                        + chain.getFirst().getSubjectX500Principal());
    }

    private static boolean matches(PemFile file, PrivateKey key, X509Certificate certificate) throws TlsFileException {
        Signature proof;
        byte[] signed;
        try {
            proof = Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            proof.initSign(key);
            signed = proof.sign();
        } catch (GeneralSecurityException e) {
            throw new TlsFileException(file.path(), "this JVM can't sign with the key: " + e.getMessage(), e);
        }
        try {
            proof.initVerify(certificate.getPublicKey());
            return proof.verify(signed);
        } catch (GeneralSecurityException anotherKind) {
            return false;
        }
    }

    private static void checkOrder(PemFile file, List<X509Certificate> chain) throws TlsFileException {
        for (int i = 1; i < chain.size(); i++) {
            if (!chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal())) {
                throw file.fault("each certificate must be followed by that of its issuer, but certificate " + (i + 1)
                        + " has not issued certificate " + i);
            }
        }
    }

    private static void checkUsage(PemFile file, X509Certificate own) throws TlsFileException {
        try {
            var usages = own.getExtendedKeyUsage();
            if (usages != null && !usages.contains(ANY_USAGE) && !usages.containsAll(SERVER_AND_CLIENT)) {
                throw file.fault("the certificate's extended key usage must include both serverAuth and clientAuth");
            }
        } catch (CertificateParsingException e) {
            throw new TlsFileException(file.path(), "the certificate's extended key usage is corrupt", e);
        }
    }

    private static void checkIssuer(TlsFiles files, List<X509Certificate> chain, List<X509Certificate> trusted)
            throws TlsFileException {
        if (chain.stream().noneMatch(each -> trusted.stream().anyMatch(ca -> ca.equals(each) || signs(ca, each)))) {
            throw files.authority()
                    .fault("the file lacks the CA that signed the node's certificate, which is "
                            + chain.getLast().getIssuerX500Principal()
                            + ". If that is an intermediate CA, append its certificate to the node's");
        }
    }

    private static boolean signs(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    private static void checkDates(PemFile file, List<X509Certificate> chain, Instant now) throws TlsFileException {
        for (var each : chain) {
            var subject = "the certificate of " + each.getSubjectX500Principal();
            var from = each.getNotBefore().toInstant();
            var to = each.getNotAfter().toInstant();
            if (now.isAfter(to)) {
                throw file.fault(subject + " expired at " + to + ". Renew it");
            } else if (now.isBefore(from)) {
                throw file.fault(subject + " is not valid before " + from + ". Check this machine's clock");
            }
        }
    }
}
