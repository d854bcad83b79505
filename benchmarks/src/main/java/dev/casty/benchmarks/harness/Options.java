package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartOptions;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.payments.PaymentOptions;
import dev.casty.benchmarks.payments.PaymentsBenchmark;
import dev.casty.benchmarks.workload.Workload;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/**
 * The command-line options of the harness.
 *
 * @param forks the number of JVMs per result, or 0 for each part's default
 * @param disk a folder on the disk for file journals
 * @param output the page whose results are replaced, or null to only print them
 */
record Options(
        boolean quick,
        int forks,
        List<Part> parts,
        List<Workload> workloads,
        List<Peer> peers,
        PaymentOptions payments,
        CartOptions carts,
        Path disk,
        @Nullable Path output) {
    private static final int FORKS_ON_PAGE = 3;
    private static final List<String> FURTHER_PAYMENTS_ON_PAGE = List.of(
            "--payment atomic --callers 1,8", "--payment atomic --round-trip 1", "--payment atomic --accounts 1000000");
    private static final List<String> ONLY_FOR_PAYMENTS = Stream.concat(
                    PaymentSelection.OWN.stream(), PaymentMethod.OWN.stream())
            .toList();

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid
     */
    static Options read(String... words) {
        var selections = List.of(String.join(" ", words).split(" --then ", -1));
        var further = selections.subList(1, selections.size());
        var arguments = new Arguments();
        var given = Arguments.parse(arguments, selections.getFirst());
        var parts = Ids.select(arguments.parts, Part.values(), defaultParts(given));
        if (!further.isEmpty() && !parts.contains(Part.PAYMENTS)) {
            throw new IllegalArgumentException("--then has no effect on the selected parts");
        }
        boolean complete = parts.equals(Part.ON_PAGE) && !hasAny(given, List.of("--quick", "--part"));
        boolean hasPaymentsOfPage = !arguments.quick && further.isEmpty() && !hasAny(given, PaymentSelection.OWN);
        var options = new Options(
                arguments.quick,
                Arguments.atLeast(0, "--forks", arguments.forks),
                parts,
                Ids.select(arguments.workloads, Workload.values(), Workloads.ON_PAGE),
                Ids.select(arguments.peers, Peer.values(), Workloads.PEERS_ON_PAGE),
                payments(arguments, hasPaymentsOfPage ? FURTHER_PAYMENTS_ON_PAGE : further),
                new CartOptions(
                        arguments.selection.subjects(List.of()),
                        Ids.select(arguments.loads, CartLoad.values(), List.of()),
                        arguments.quick,
                        arguments.disk,
                        arguments.postgres,
                        arguments.classes,
                        arguments.aot),
                arguments.disk,
                arguments.output == null && complete ? Page.inCheckout() : arguments.output);
        options.validate(given);
        return options;
    }

    private static PaymentOptions payments(Arguments arguments, List<String> furtherSelections) {
        var subjects = arguments.selection.subjects(PaymentsBenchmark.SUBJECTS);
        var cases = new LinkedHashSet<>(arguments.selection.cases(subjects, arguments.quick));
        for (var words : furtherSelections) {
            var selection = new PaymentSelection();
            Arguments.parse(selection, words);
            cases.addAll(selection.cases(subjects, arguments.quick));
        }
        return arguments.payments.options(List.copyOf(cases), arguments);
    }

    private static List<Part> defaultParts(ParseResult given) {
        if (hasAny(given, List.of("--workload", "--peer"))) {
            return List.of(Part.WORKLOADS);
        }
        if (hasAny(given, ONLY_FOR_PAYMENTS)) {
            return List.of(Part.PAYMENTS);
        }
        return hasAny(given, List.of("--subject", "--load", "--classes", "--aot")) ? List.of(Part.CARTS) : Part.ON_PAGE;
    }

    private static boolean hasAny(ParseResult given, List<String> options) {
        return options.stream().anyMatch(given::hasMatchedOption);
    }

    private void validate(ParseResult given) {
        var singleFork = EnumSet.of(Part.PAYMENTS, Part.CARTS, Part.HTTP, Part.SCALING, Part.WARM_UP);
        requireEffect(given, "--postgres", singleFork);
        requireEffect(given, "--forks", EnumSet.complementOf(singleFork));
        requireEffect(given, "--subject", Set.of(Part.PAYMENTS, Part.CARTS, Part.HTTP, Part.WARM_UP));
        ONLY_FOR_PAYMENTS.forEach(each -> requireEffect(given, each, Set.of(Part.PAYMENTS)));
        requireEffect(given, "--load", Set.of(Part.CARTS, Part.HTTP));
        if (given.hasMatchedOption("--aot")
                && !Set.of(Part.PAYMENTS, Part.CARTS, Part.WARM_UP).containsAll(parts)) {
            throw new IllegalArgumentException("--aot works only with the parts payments, carts and warm-up");
        }
        if (given.hasMatchedOption("--classes")
                && !Set.of(Part.CARTS, Part.WARM_UP).containsAll(parts)) {
            throw new IllegalArgumentException("--classes works only with the parts carts and warm-up");
        }
        if (parts.contains(Part.HTTP)
                && !Collections.disjoint(carts.loads(), Set.of(CartLoad.COLD, CartLoad.DISTANT))) {
            throw new IllegalArgumentException("the part http does not support the loads cold and distant");
        }
        if (parts.contains(Part.PAYMENTS) && !PaymentsBenchmark.SUBJECTS.containsAll(payments.subjects())) {
            throw new IllegalArgumentException(
                    "the part payments supports only the subjects transaction, upsert, casty and casty-cluster");
        }
    }

    private void requireEffect(ParseResult given, String option, Set<Part> affected) {
        if (given.hasMatchedOption(option) && Collections.disjoint(parts, affected)) {
            throw new IllegalArgumentException(option + " has no effect on the selected parts");
        }
    }

    /** Returns the plan for a part. A part of the page gets just enough forks for a median and a range. */
    Plan plan(Part part) {
        var plan = quick ? Plan.QUICK : Plan.FULL;
        if (forks > 0) {
            return plan.withForks(forks);
        }
        return Part.ON_PAGE.contains(part) && !quick ? plan.withForks(FORKS_ON_PAGE) : plan;
    }
}
