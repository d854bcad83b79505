package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartOptions;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.payments.PaymentOptions;
import dev.casty.benchmarks.payments.PaymentsBenchmark;
import dev.casty.benchmarks.subject.Subject;
import dev.casty.benchmarks.workload.Workload;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
    static final String USAGE = """
        Lists are separated by commas, or are "all". Their defaults are those of docs/performance.md.
        --part LIST       %s
        --workload LIST   for workloads, which becomes the default part: %s
        --peer LIST       likewise: %s
        --subject LIST    for carts, which becomes the default part, and for payments, http and warm-up: %s
        --load LIST       for carts and, except for cold and distant, http: %s
        --classes FOLDER  for carts and warm-up: measure the Casty modules of another compiled checkout
        --aot             for carts and warm-up: train an AOT cache and start from it (JDK 25); payments add SUBJECT+aot
        --postgres URL    for payments, carts, http, scaling and warm-up: a JDBC URL instead of a temporary server
        --forks N         JVMs per result in the other parts; by default 3 for parts of the page, and otherwise 5
        --disk FOLDER     where file journals are written and then deleted; java.io.tmpdir by default
        --quick           run just long enough to see that the benchmarks work
        --output FILE     the page to update; by default docs/performance.md for a complete run, and otherwise none
        %s\
        """.formatted(
                    Arguments.ids(Part.values()),
                    Arguments.ids(Workload.values()),
                    Arguments.ids(Peer.values()),
                    Arguments.ids(Subject.values()),
                    Arguments.ids(CartLoad.values()),
                    PaymentArguments.USAGE);

    private static final int FORKS_ON_PAGE = 3;
    private static final Set<String> FLAGS = Set.of("--quick", "--aot");
    private static final Set<String> WITH_VALUE = PaymentArguments.union(
            PaymentArguments.OWN,
            "--part",
            "--workload",
            "--peer",
            "--subject",
            "--load",
            "--classes",
            "--postgres",
            "--forks",
            "--disk",
            "--output");

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid
     */
    static Options read(String... words) {
        var selections = List.of(String.join(" ", words).split(" --then ", -1));
        var arguments = new Arguments(FLAGS, WITH_VALUE, selections.getFirst());
        boolean quick = arguments.hasAny("--quick");
        var disk = Path.of(arguments.value("--disk").orElse(System.getProperty("java.io.tmpdir")));
        var parts = arguments.selection("--part", Part.values(), defaultParts(arguments));
        if (selections.size() > 1 && !parts.contains(Part.PAYMENTS)) {
            throw new IllegalArgumentException("--then has no effect on the selected parts");
        }
        boolean complete = parts.equals(Part.ON_PAGE) && !arguments.hasAny("--quick", "--part");
        var subjects = arguments.selection("--subject", Subject.values(), List.of());
        var postgres = arguments.value("--postgres").orElse(null);
        var options = new Options(
                quick,
                arguments.value("--forks").map(Integer::parseInt).orElse(0),
                parts,
                arguments.selection("--workload", Workload.values(), Workloads.ON_PAGE),
                arguments.selection("--peer", Peer.values(), Workloads.PEERS_ON_PAGE),
                PaymentArguments.read(arguments, selections.subList(1, selections.size()), disk),
                new CartOptions(
                        subjects,
                        arguments.selection("--load", CartLoad.values(), List.of()),
                        quick,
                        disk,
                        postgres,
                        arguments.value("--classes").map(Path::of).orElse(null),
                        arguments.hasAny("--aot")),
                disk,
                arguments.value("--output").map(Path::of).orElse(complete ? Page.inCheckout() : null));
        options.validate(arguments);
        return options;
    }

    private static List<Part> defaultParts(Arguments arguments) {
        if (arguments.hasAny("--workload", "--peer")) {
            return List.of(Part.WORKLOADS);
        }
        if (PaymentArguments.OWN.stream().anyMatch(arguments::hasAny)) {
            return List.of(Part.PAYMENTS);
        }
        return arguments.hasAny("--subject", "--load", "--classes", "--aot") ? List.of(Part.CARTS) : Part.ON_PAGE;
    }

    private void validate(Arguments arguments) {
        var singleFork = EnumSet.of(Part.PAYMENTS, Part.CARTS, Part.HTTP, Part.SCALING, Part.WARM_UP);
        requireEffect(arguments, "--postgres", singleFork);
        requireEffect(arguments, "--forks", EnumSet.complementOf(singleFork));
        requireEffect(arguments, "--subject", Set.of(Part.PAYMENTS, Part.CARTS, Part.HTTP, Part.WARM_UP));
        PaymentArguments.OWN.forEach(each -> requireEffect(arguments, each, Set.of(Part.PAYMENTS)));
        requireEffect(arguments, "--load", Set.of(Part.CARTS, Part.HTTP));
        if (arguments.hasAny("--aot")
                && !Set.of(Part.PAYMENTS, Part.CARTS, Part.WARM_UP).containsAll(parts)) {
            throw new IllegalArgumentException("--aot works only with the parts payments, carts and warm-up");
        }
        if (arguments.hasAny("--classes") && !Set.of(Part.CARTS, Part.WARM_UP).containsAll(parts)) {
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
        if (forks < 0) {
            throw new IllegalArgumentException("--forks must not be negative, but was " + forks);
        }
    }

    private void requireEffect(Arguments arguments, String option, Set<Part> affected) {
        if (arguments.hasAny(option) && Collections.disjoint(parts, affected)) {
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
