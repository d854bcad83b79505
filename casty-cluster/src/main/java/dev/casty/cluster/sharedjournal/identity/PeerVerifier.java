package dev.casty.cluster.sharedjournal.identity;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a peer's certificate is published. A node publishes before it connects or accepts, so an unknown
 * certificate is rejected only after a read that began later than its handshake. Handshakes share such reads, which
 * are also paced, because an unauthenticated client can cause them. Thread-safe.
 */
public final class PeerVerifier {
    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final X509Certificate own;
    private volatile @Nullable PublishedIdentities published;

    /** When the last read for a handshake began. */
    private long lastReadNanos = System.nanoTime() - Duration.ofDays(1).toNanos();

    /** Creates a verifier that accepts only this process's certificate until it is {@linkplain #use connected}. */
    public PeerVerifier(X509Certificate own) {
        this.own = own;
    }

    public void use(PublishedIdentities identities) {
        published = identities;
    }

    /** Blocks for up to a few seconds if the certificate is unknown. A register that can't be read rejects it. */
    public boolean accepts(X509Certificate certificate, Duration handshakeAge) {
        long handshakeNanos = System.nanoTime() - handshakeAge.toNanos();
        var identities = published;
        if (certificate.equals(own) || (identities != null && identities.contains(certificate))) {
            return true;
        }
        return identities != null && readAfter(handshakeNanos, identities) && identities.contains(certificate);
    }

    private synchronized boolean readAfter(long nanos, PublishedIdentities identities) {
        if (lastReadNanos - nanos > 0) {
            return true;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(lastReadNanos + MIN_INTERVAL_NANOS - System.nanoTime());
            lastReadNanos = System.nanoTime();
            identities.refresh().get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException unavailable) {
            return false; // the journal reports its outage, and the peer dials again
        }
    }
}
