package dev.casty.cluster.transport.tls;

import dev.casty.cluster.transport.BlockingTasks;
import dev.casty.cluster.transport.CertificateLifetime;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Creates the TLS handlers for a node's connections, and checks the host names of its peers. Thread-safe. */
public final class Tls {
    private static final int THREADS = 2;

    private final Supplier<TlsContexts> contexts;

    /** Null if the certificates are pinned. */
    private final @Nullable ReloadingContexts files;

    /** Runs the handshakes' cryptography and trust decisions, which would stall the event loop. */
    private final ExecutorService blockingTasks;

    private Tls(String node, int maxHandshakes, Supplier<TlsContexts> contexts, @Nullable ReloadingContexts files) {
        this.contexts = contexts;
        this.files = files;
        blockingTasks = BlockingTasks.bounded(node + "-io-tls", THREADS, 2 * maxHandshakes);
    }

    /**
     * Loads the files.
     *
     * @throws IllegalArgumentException if they are unreadable or invalid
     */
    public static Tls of(String node, int maxHandshakes, TransportSecurity.MutualTls paths) {
        var files = new ReloadingContexts(node, paths, InstantSource.system());
        return new Tls(node, maxHandshakes, files::current, files);
    }

    public static Tls of(String node, int maxHandshakes, TransportSecurity.Pinned pinned) {
        var contexts = TlsContexts.of(pinned);
        return new Tls(node, maxHandshakes, () -> contexts, null);
    }

    /** Reloads the files if they have changed. Blocks. */
    public void refresh() {
        if (files != null) {
            files.refresh();
        }
    }

    /** Returns the lifetimes of the certificates that were loaded from files. */
    public List<CertificateLifetime> lifetimes() {
        return files == null ? List.of() : files.lifetimes();
    }

    TlsContexts contexts() {
        return contexts.get();
    }

    public SslHandler accepting(ByteBufAllocator buffers) {
        return withoutTimeout(contexts().accepting().newHandler(buffers, blockingTasks));
    }

    public SslHandler dialing(ByteBufAllocator buffers) {
        return withoutTimeout(contexts().dialing().newHandler(buffers, blockingTasks));
    }

    /** The node handshake's timeout already covers the TLS handshake. */
    private static SslHandler withoutTimeout(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    /** Returns whether the peer's certificate is valid for the host. A pinned one identifies a process, not a host. */
    public boolean isPeerValidFor(Channel channel, String host) {
        var handler = channel.pipeline().get(SslHandler.class);
        try {
            var chain = handler.engine().getSession().getPeerCertificates();
            return chain[0] instanceof X509Certificate certificate
                    && (files == null || HostnameMatcher.matches(certificate, host));
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    public void close() {
        blockingTasks.shutdownNow();
    }
}
