package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.Subject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of the payment benchmark.
 *
 * @param subjects the selected subjects, or none for all
 * @param storedIds the number of request ids that stay in the table throughout {@link PaymentLoad#STORED_IDS}
 * @param quick whether to run just long enough to see that everything works
 * @param disk a folder for temporary files
 * @param postgres a JDBC URL, or null for temporary servers
 */
public record PaymentOptions(
        List<Subject> subjects,
        List<PaymentLoad> loads,
        int storedIds,
        boolean quick,
        Path disk,
        @Nullable String postgres) {
    int accounts() {
        return quick ? 200 : 10_000;
    }

    /**
     * Returns the minimum time under load before the first round. It exceeds the 20 s for which Casty may defer the
     * bookkeeping of a payment, so the previous subject has finished its own, and this one is in a steady state.
     */
    Duration leadIn() {
        return Duration.ofSeconds(quick ? 1 : 25);
    }

    /** Returns the time after which the rounds begin even if the JIT compiler is still busy. */
    Duration maxLeadIn() {
        return Duration.ofSeconds(quick ? 1 : 80);
    }

    int rounds() {
        return quick ? 1 : 3;
    }

    /** Returns the length of a round. With stored ids, the rounds together span a checkpoint interval. */
    Duration round(PaymentLoad load) {
        return Duration.ofSeconds(quick ? 2 : load == PaymentLoad.STORED_IDS ? 10 : 7);
    }

    /** Returns how long stored ids keep expiring, which must cover the end of the fill and the whole turn. */
    Duration expiryPeriod() {
        return Duration.ofSeconds(quick ? 40 : 210);
    }
}
