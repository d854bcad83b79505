package dev.casty.cluster.transport.tls;

import dev.casty.cluster.transport.CertificateLifetime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SSL contexts for a node's certificate files, which are replaced when the files change. Logs the certificates that
 * are about to expire, because open connections hide an expiry until the next restart. Thread-safe.
 */
final class ReloadingContexts {
    private static final Logger LOG = LoggerFactory.getLogger(Tls.class);
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

    private final String node;
    private final TransportSecurity.MutualTls files;
    private final InstantSource clock;
    private TlsFiles pem;
    private volatile TlsContexts contexts;
    private List<String> logged = List.of();
    private Instant nextWarning = Instant.MIN;

    /**
     * Loads the files.
     *
     * @throws IllegalArgumentException if they are unreadable or invalid
     */
    ReloadingContexts(String node, TransportSecurity.MutualTls files, InstantSource clock) {
        this.node = node;
        this.files = files;
        this.clock = clock;
        try {
            pem = TlsFiles.read(files);
            contexts = load(pem, clock);
        } catch (TlsFileException e) {
            throw new IllegalArgumentException(node + " cannot use TLS: " + e.getMessage(), e);
        }
        warnOfExpiry();
    }

    private static TlsContexts load(TlsFiles pem, InstantSource clock) throws TlsFileException {
        try {
            return TlsContexts.of(pem);
        } catch (SSLException e) {
            throw TlsDiagnosis.explain(pem, e, clock.instant());
        }
    }

    TlsContexts current() {
        return contexts;
    }

    /** Returns the lifetimes of the certificates in use. A root CA is left out, because the JDK ignores its dates. */
    List<CertificateLifetime> lifetimes() {
        var chain = contexts.chain();
        return chain.stream()
                .filter(each -> each.equals(chain.getFirst()) || !isRoot(each))
                .map(each -> new CertificateLifetime(
                        files.certificate(),
                        !each.equals(chain.getFirst()),
                        each.getNotBefore().toInstant(),
                        each.getNotAfter().toInstant()))
                .toList();
    }

    private static boolean isRoot(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    }

    /** Reloads the files if they have changed. Blocks. */
    synchronized void refresh() {
        try {
            var found = TlsFiles.read(files);
            if (!found.equals(pem)) {
                contexts = load(found, clock);
                pem = found;
                LOG.info("{}: reloaded {}; new connections use the new certificate", node, files.certificate());
            }
        } catch (TlsFileException e) {
            LOG.error(
                    "{}: a TLS file changed but cannot be used, so the previous certificate stays in use. {}",
                    node,
                    e.getMessage());
        }
        warnOfExpiry();
    }

    private void warnOfExpiry() {
        var now = clock.instant();
        var warnings =
                lifetimes().stream().flatMap(each -> each.warning(now).stream()).toList();
        if (!warnings.equals(logged) || now.isAfter(nextWarning)) {
            warnings.forEach(each -> LOG.warn("{}: {}", node, each));
            logged = warnings;
            nextWarning = now.plus(WARNING_INTERVAL);
        }
    }
}
