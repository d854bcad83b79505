package dev.casty.cluster.transport.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;

/** The security mode of a node's connections, which must be the same on all nodes of a cluster. */
public sealed interface TransportSecurity {
    /** Plaintext, restricted to loopback addresses. */
    record LoopbackOnly() implements TransportSecurity {}

    /** Plaintext on any address. Any client that knows the cluster id can join, so the network must be trusted. */
    record Insecure() implements TransportSecurity {}

    /** TLS 1.3 with certificates on both sides, each of which is trusted individually rather than through a CA. */
    record Pinned(X509Certificate certificate, PrivateKey key, Verifier verifier) implements TransportSecurity {
        /** Decides which certificates are trusted. It must accept the node's own. */
        public interface Verifier {
            /** Called during a handshake, on a thread that may block. */
            boolean accepts(X509Certificate certificate, Duration handshakeAge);
        }

        /** Never reveals the key. */
        @Override
        public String toString() {
            return "Pinned";
        }
    }

    /**
     * TLS 1.3 with certificates on both sides. Each must be issued by a CA dedicated to the cluster, and must list the
     * node's advertised host, as a DNS name or IP address, among its subject alternative names.
     *
     * <p>The files are PEM. When they change, new connections use the new contents and existing ones stay open.
     *
     * @param certificate this node's certificate, followed by any intermediate certificates
     * @param key its unencrypted private key, as PKCS #8, PKCS #1 or SEC 1
     * @param authority the CA's certificate, or several during a CA rotation
     * @param reload how often the files are checked for changes; 10 s by default
     */
    record MutualTls(Path certificate, Path key, Path authority, Duration reload) implements TransportSecurity {
        public static final Duration DEFAULT_RELOAD = Duration.ofSeconds(10);
    }
}
