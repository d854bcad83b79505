package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.Subject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of the payment benchmark.
 *
 * @param release a folder with another version of Casty to measure as well, or null
 * @param aot whether to measure Casty with an AOT cache as well
 * @param jvmOptions further JVM options by the id of a {@link Variant}, or by {@code all}
 * @param storedIds the number of request ids that stay in the table throughout {@link PaymentLoad#STORED_IDS}
 * @param quick whether to run just long enough to see that everything works
 * @param disk a folder for temporary files
 * @param postgres a JDBC URL, or null for temporary servers
 */
public record PaymentOptions(
        List<PaymentCase> cases,
        int rounds,
        int burstSeconds,
        @Nullable Path release,
        boolean aot,
        Map<String, List<String>> jvmOptions,
        int storedIds,
        boolean quick,
        Path disk,
        @Nullable String postgres) {
    /** Returns the default number of accounts, which warm-ups use too. */
    public static int usualAccounts(boolean quick) {
        return quick ? 200 : PaymentCase.USUAL_ACCOUNTS;
    }

    /** Returns the subjects of all cases. */
    public List<Subject> subjects() {
        return cases.stream()
                .flatMap(each -> each.subjects().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** With stored ids, three bursts together span a checkpoint interval. */
    int burstSecondsOf(PaymentLoad load) {
        return load == PaymentLoad.STORED_IDS && !quick ? 10 : burstSeconds;
    }

    /** Returns how long stored ids keep expiring, which must cover the end of the fill and the whole turn. */
    Duration expiryPeriod() {
        return Duration.ofSeconds(quick ? 40 : 210);
    }
}
