package dev.casty.cluster.transport;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The validity period of a certificate that a node presents to its peers.
 *
 * @param isIntermediate whether it belongs to an intermediate CA, rather than to the node
 */
public record CertificateLifetime(Path file, boolean isIntermediate, Instant from, Instant to) {
    private static final Duration MAX_NOTICE = Duration.ofDays(14);

    /** Automatic renewal usually starts with a third of the lifetime left, so a working one causes no warning. */
    private static final int NOTICE_DIVISOR = 10;

    /** Returns when the certificate is both in its last two weeks and in the last tenth of its life. */
    public Instant warningTime() {
        var share = Duration.between(from, to).dividedBy(NOTICE_DIVISOR);
        return to.minus(share.compareTo(MAX_NOTICE) < 0 ? share : MAX_NOTICE);
    }

    /** Returns the warning for an operator, if one is due. */
    public Optional<String> warning(Instant now) {
        if (now.isBefore(warningTime())) {
            return Optional.empty();
        }
        var subject = (isIntermediate ? "an intermediate" : "the") + " TLS certificate in " + file;
        return Optional.of(subject
                + (now.isAfter(to) ? " expired at " + to + ", so" : " expires at " + to + ", after which")
                + " no new connection to or from this node succeeds. Renew it; the node reloads the file");
    }
}
