package dev.casty.cluster.transport.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts individual certificates, whatever their issuer. TLS itself proves that the peer has the private key. */
final class PinnedTrustManager extends X509ExtendedTrustManager {
    private final TransportSecurity.Pinned.Verifier verifier;

    /** Thrown for a certificate that is not among the trusted ones. */
    static final class UnknownPeerException extends CertificateException {
        private static final long serialVersionUID = 1;

        private UnknownPeerException() {
            super("the peer's identity is not published in this node's shared journal, or the journal can't be read");
        }
    }

    PinnedTrustManager(TransportSecurity.Pinned.Verifier verifier) {
        this.verifier = verifier;
    }

    private void check(X509Certificate[] chain, Duration handshakeAge) throws CertificateException {
        if (chain.length == 0 || !verifier.accepts(chain[0], handshakeAge)) {
            throw new UnknownPeerException();
        }
    }

    /** Rounds down, because a handshake that seems older than it is could rely on a read that preceded it. */
    private static Duration ageOf(SSLEngine engine) {
        long millis = System.currentTimeMillis() - engine.getHandshakeSession().getCreationTime();
        return Duration.ofMillis(Math.max(0, millis - 1));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, ageOf(engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, ageOf(engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, Duration.ZERO);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, Duration.ZERO);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, Duration.ZERO);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, Duration.ZERO);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
