package dev.casty.cluster.certificates;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** A certificate's validity period, in whole seconds and including both ends. */
public record Validity(Instant from, Instant to) {
    /** Certificates are backdated by this much, to allow for clock skew between nodes. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    public Validity {
        from = from.truncatedTo(ChronoUnit.SECONDS);
        to = to.truncatedTo(ChronoUnit.SECONDS);
    }

    static Validity fromNow(Duration length) {
        var now = Instant.now();
        return new Validity(now.minus(CLOCK_SKEW), now.plus(length));
    }

    static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    Validity noLongerThan(Validity other) {
        return to.isAfter(other.to) ? new Validity(from, other.to) : this;
    }

    boolean isExpired() {
        return to.isBefore(Instant.now());
    }

    /** Returns the expiry date in UTC. */
    LocalDate lastDay() {
        return LocalDate.ofInstant(to, ZoneOffset.UTC);
    }
}
