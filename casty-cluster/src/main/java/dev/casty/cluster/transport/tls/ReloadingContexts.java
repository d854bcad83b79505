package dev.casty.cluster.transport.tls;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SSL contexts for a node's certificate files, which are replaced when the files change. Thread-safe. */
final class ReloadingContexts {
    private static final Logger LOG = LoggerFactory.getLogger(Tls.class);

    private final String node;
    private final TransportSecurity.MutualTls files;
    private TlsFiles pem;
    private volatile TlsContexts contexts;

    /**
     * Loads the files.
     *
     * @throws IllegalArgumentException if they are unreadable or invalid
     */
    ReloadingContexts(String node, TransportSecurity.MutualTls files) {
        this.node = node;
        this.files = files;
        try {
            pem = TlsFiles.read(files);
            contexts = TlsContexts.of(pem);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    node + " cannot use TLS: " + files.certificate() + ", " + files.key() + " and " + files.authority()
                            + " must be PEM files with a certificate for client and server use, its key, and the"
                            + " certificate of the CA that signed it; " + describe(e),
                    e);
        }
    }

    TlsContexts current() {
        return contexts;
    }

    /** Reloads the files if they have changed. Blocks. */
    synchronized void refresh() {
        try {
            var found = TlsFiles.read(files);
            if (!found.isSame(pem)) {
                contexts = TlsContexts.of(found);
                pem = found;
                LOG.info("{}: reloaded {}; new connections use the new certificate", node, files.certificate());
            }
        } catch (IOException e) {
            LOG.error(
                    "{}: {} or its key or CA file changed but cannot be used, so the previous certificate stays in"
                            + " use. Fix the files: {}",
                    node,
                    files.certificate(),
                    describe(e));
        }
    }

    /** The files are local, so the exception can be shown in full. */
    private static String describe(IOException failure) {
        var description = TlsFailure.describe(failure);
        return description.isEmpty() ? failure.toString() : description;
    }
}
