package dev.casty.cluster;

import java.nio.file.Path;
import java.util.Objects;

/**
 * The PEM files with which nodes authenticate each other, using mutual TLS 1.3. The host at which other nodes reach a
 * node must be among the subject alternative names of its certificate. Files that have changed are reloaded for new
 * connections, so certificates can be renewed without a restart.
 *
 * @param certificate the node's certificate, followed by any intermediate certificates. It must be valid for both
 *     client and server authentication
 * @param key the node's private key, which must not be password-protected. It can begin with {@code BEGIN PRIVATE KEY},
 *     {@code BEGIN RSA PRIVATE KEY} or {@code BEGIN EC PRIVATE KEY}
 * @param authority the certificate of the certificate authority (CA) that signed the certificates of all nodes. Any
 *     holder of a certificate from this CA can join the cluster, so use a CA that signs nothing else
 * @since 0.1.0
 */
public record ClusterTls(Path certificate, Path key, Path authority) {
    public ClusterTls {
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(authority, "authority");
    }
}
