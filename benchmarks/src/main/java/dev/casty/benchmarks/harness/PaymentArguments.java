package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.payments.PaymentCase;
import dev.casty.benchmarks.payments.PaymentLoad;
import dev.casty.benchmarks.payments.PaymentOptions;
import dev.casty.benchmarks.payments.PaymentsBenchmark;
import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Subject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the options of the part {@code payments}. Throws {@link IllegalArgumentException} for invalid input. */
final class PaymentArguments {
    static final String USAGE = """
        For payments, which becomes the default part. Each combination of the lists is measured:
        --payment LIST    %s
        --callers LIST    64 by default
        --accounts LIST   10000 by default
        --round-trip LIST milliseconds added to each round trip to the database; 0 by default
        --warm-up N       the most seconds to wait for the JIT compiler, per JVM and load; 300 by default
        --lead-in N       the most seconds to wait for late bookkeeping, per turn; 90 by default
        --then            begins another selection for the same JVMs, with the six options above and --subject
        --rounds N        bursts per result; 3 by default
        --burst N         seconds per burst; 2 by default
        --release FOLDER  also measure the Casty of these jars, or of this compiled checkout, as SUBJECT+release
        --jvm LIST        JVM options, each as all=OPTION, SUBJECT=OPTION or, for a further JVM, SUBJECT+LABEL=OPTION
        --stored-ids N    the request ids that stored-ids begins with; ten million by default
        """.formatted(Arguments.ids(PaymentLoad.values()));

    private static final Set<String> OF_SELECTION =
            Set.of("--payment", "--callers", "--accounts", "--round-trip", "--warm-up", "--lead-in");

    /** The options that affect no other part. */
    static final Set<String> OWN = union(OF_SELECTION, "--rounds", "--burst", "--release", "--jvm", "--stored-ids");

    private static final List<String> FURTHER_SELECTIONS_ON_PAGE = List.of(
            "--payment atomic --callers 1,8", "--payment atomic --round-trip 1", "--payment atomic --accounts 1000000");

    private PaymentArguments() {}

    static Set<String> union(Set<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
    }

    /** Combines the arguments before the first {@code --then} with the selections after it. */
    static PaymentOptions read(Arguments first, List<String> further, Path disk) {
        boolean quick = first.hasAny("--quick");
        boolean isPage = !quick && further.isEmpty() && OF_SELECTION.stream().noneMatch(first::hasAny);
        var subjects = first.selection("--subject", Subject.values(), PaymentsBenchmark.SUBJECTS);
        var cases = new ArrayList<>(cases(first, subjects, quick));
        for (var each : isPage ? FURTHER_SELECTIONS_ON_PAGE : further) {
            var selection = new Arguments(Set.of(), union(OF_SELECTION, "--subject"), each);
            cases.addAll(cases(selection, selection.selection("--subject", Subject.values(), subjects), quick));
        }
        return new PaymentOptions(
                cases.stream().distinct().toList(),
                first.number("--rounds", 1, quick ? 1 : 3),
                first.number("--burst", 1, quick ? 1 : 2),
                first.value("--release").map(Path::of).orElse(null),
                first.hasAny("--aot"),
                first.value("--jvm").map(PaymentArguments::jvmOptions).orElse(Map.of()),
                first.number("--stored-ids", 0, quick ? 10_000 : 10_000_000),
                quick,
                disk,
                first.value("--postgres").orElse(null));
    }

    private static List<PaymentCase> cases(Arguments selection, List<Subject> subjects, boolean quick) {
        int warmUp = selection.number("--warm-up", 1, quick ? 1 : 300);
        int leadIn = selection.number("--lead-in", 0, quick ? 1 : PaymentCase.FULL_LEAD_IN_SECONDS);
        var cases = new ArrayList<PaymentCase>();
        for (int accounts : selection.numbers("--accounts", 2, PaymentOptions.usualAccounts(quick))) {
            for (var load : selection.selection("--payment", PaymentLoad.values(), List.of(PaymentLoad.values()))) {
                int owners = load == PaymentLoad.CONTENDED ? PaymentLoad.FEW_ACCOUNTS : accounts;
                for (int roundTrip : selection.numbers("--round-trip", 0, 0)) {
                    for (int callers : selection.numbers("--callers", 1, Callers.COUNT)) {
                        cases.add(new PaymentCase(load, callers, owners, roundTrip, warmUp, leadIn, subjects));
                    }
                }
            }
        }
        return cases;
    }

    /** Splits only at commas that precede a name, because an option may contain commas of its own. */
    private static Map<String, List<String>> jvmOptions(String list) {
        var byName = new LinkedHashMap<String, List<String>>();
        for (var each : list.split(",(?=[^,=]+=-)", -1)) {
            var nameAndOption = each.split("=(?=-)", 2);
            if (nameAndOption.length < 2) {
                throw new IllegalArgumentException("--jvm must contain SUBJECT=OPTION, but was " + each);
            }
            byName.computeIfAbsent(nameAndOption[0], any -> new ArrayList<>()).add(nameAndOption[1]);
        }
        return byName;
    }
}
