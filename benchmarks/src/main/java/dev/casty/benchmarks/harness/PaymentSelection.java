package dev.casty.benchmarks.harness;

import static dev.casty.benchmarks.harness.Arguments.atLeast;
import static java.util.Objects.requireNonNullElse;

import dev.casty.benchmarks.payments.PaymentCase;
import dev.casty.benchmarks.payments.PaymentLoad;
import dev.casty.benchmarks.payments.PaymentOptions;
import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Subject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select payments. Each combination of the lists is measured. */
final class PaymentSelection {
    /** These options affect no other part. */
    static final List<String> OWN =
            List.of("--payment", "--callers", "--accounts", "--round-trip", "--warm-up", "--lead-in");

    @Option(names = "--subject", split = ",", description = "for carts, the default part, payments, http and warm-up")
    List<String> subjects = List.of();

    @Option(names = "--payment", split = ",", description = "for payments, which becomes the default part")
    List<String> loads = List.of();

    @Option(names = "--callers", split = ",", description = "64 by default")
    List<Integer> callers = List.of(Callers.COUNT);

    @Option(names = "--accounts", split = ",", description = "10000 by default")
    @Nullable
    List<Integer> accounts;

    @Option(names = "--round-trip", split = ",", description = "milliseconds added to a round trip to the database")
    List<Integer> roundTrips = List.of(0);

    @Option(names = "--warm-up", description = "the most seconds to wait for the JIT compiler; 300 by default")
    @Nullable
    Integer warmUp;

    @Option(names = "--lead-in", description = "the most seconds to wait for late bookkeeping; 90 by default")
    @Nullable
    Integer leadIn;

    List<Subject> subjects(List<Subject> defaults) {
        return Ids.select(subjects, Subject.values(), defaults);
    }

    List<PaymentCase> cases(List<Subject> defaultSubjects, boolean quick) {
        int warmUpSeconds = atLeast(1, "--warm-up", requireNonNullElse(warmUp, quick ? 1 : 300));
        int leadInSeconds =
                atLeast(0, "--lead-in", requireNonNullElse(leadIn, quick ? 1 : PaymentCase.FULL_LEAD_IN_SECONDS));
        var cases = new ArrayList<PaymentCase>();
        for (int count : requireNonNullElse(accounts, List.of(PaymentOptions.usualAccounts(quick)))) {
            for (var load : Ids.select(loads, PaymentLoad.values(), List.of(PaymentLoad.values()))) {
                for (int roundTrip : roundTrips) {
                    for (int concurrency : callers) {
                        cases.add(new PaymentCase(
                                load,
                                atLeast(1, "--callers", concurrency),
                                load == PaymentLoad.CONTENDED
                                        ? PaymentLoad.FEW_ACCOUNTS
                                        : atLeast(2, "--accounts", count),
                                atLeast(0, "--round-trip", roundTrip),
                                warmUpSeconds,
                                leadInSeconds,
                                subjects(defaultSubjects)));
                    }
                }
            }
        }
        return cases;
    }
}
