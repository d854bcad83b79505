package dev.casty.cluster.transport.tls;

import dev.casty.cluster.transport.BlockingTasks;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's TLS state: loads and reloads its certificate files, and creates the TLS handlers for its connections. */
public final class Tls {
    private static final Logger LOG = LoggerFactory.getLogger(Tls.class);
    private static final int THREADS = 2;

    private final String node;
    private final TransportSecurity.MutualTls files;
    /** Runs the handshakes' cryptography, which would stall the event loop. */
    private final BlockingTasks blockingTasks;

    private TlsFiles pem;
    private volatile TlsContexts contexts;

    private Tls(String node, TransportSecurity.MutualTls files, int maxHandshakes, TlsFiles pem, TlsContexts contexts) {
        this.node = node;
        this.files = files;
        this.pem = pem;
        this.contexts = contexts;
        blockingTasks = BlockingTasks.bounded(node + "-io-tls", THREADS, 2 * maxHandshakes);
    }

    /**
     * Loads the files.
     *
     * @throws IllegalArgumentException if they are unreadable or invalid
     */
    public static Tls of(String node, int maxHandshakes, TransportSecurity.MutualTls files) {
        try {
            var pem = TlsFiles.read(files);
            return new Tls(node, files, maxHandshakes, pem, TlsContexts.of(pem));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    node + " cannot use TLS: " + files.certificate() + ", " + files.key() + " and " + files.authority()
                            + " must be PEM files with a certificate for client and server use, its key, and the"
                            + " certificate of the CA that signed it; " + describe(e),
                    e);
        }
    }

    /** Reloads the files if they have changed. Blocks. */
    public synchronized void refresh() {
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

    TlsContexts contexts() {
        return contexts;
    }

    public SslHandler accepting(ByteBufAllocator buffers) {
        return withoutTimeout(contexts.accepting().newHandler(buffers, blockingTasks));
    }

    public SslHandler dialing(ByteBufAllocator buffers) {
        return withoutTimeout(contexts.dialing().newHandler(buffers, blockingTasks));
    }

    /** The node handshake's timeout already covers the TLS handshake. */
    private static SslHandler withoutTimeout(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    /** Returns whether the peer presented a certificate that is valid for the host. */
    public static boolean isPeerValidFor(Channel channel, String host) {
        var handler = channel.pipeline().get(SslHandler.class);
        try {
            var chain = handler.engine().getSession().getPeerCertificates();
            return chain[0] instanceof X509Certificate certificate && HostnameMatcher.matches(certificate, host);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    public void close() {
        blockingTasks.close();
    }
}
