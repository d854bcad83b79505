package dev.casty.tests.guarantees;

import static java.util.stream.Collectors.toSet;

import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.oracle.Violation;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks many seeds from the command line, and exits with 1 if any of them has a violation. */
public final class LongRun {
    private static final String USAGE = """
        usage: LongRun memory|file|database|replicas|shared[,...] FIRST_SEED COUNT [OPTION...]
               LongRun PROGRAM_FILE             prints the trace and the violations of a stored program
          features=A,B  faults=A,B  kinds=A,B   use only these; with -A,-B all but these; may be empty
          always=DEPLOY                         use these features in every program: KEYS and those after it
          rules=3,4                             report only these rules
          shrink=N                              seconds of shrinking for each kind (default 3); 0 prints only counts
          seconds=N                             start no new seed after this time
          findings=N                            start no new seed after this many kinds of violation\
        """;
    private static final Set<String> OPTIONS =
            Set.of("features", "faults", "kinds", "always", "rules", "shrink", "seconds", "findings");

    private record Finding(Program program, Violation violation) {}

    private final Map<String, String> options;
    private final Checker checker;
    private final Map<Kind, List<Finding>> findings = new EnumMap<>(Kind.class);

    private LongRun(Map<String, String> options) {
        this.options = options;
        var selection = new Selection(
                choose("features", Feature.class),
                choose("faults", Fault.class),
                choose("kinds", Kind.class),
                options.containsKey("always") ? choose("always", Feature.class) : Set.of());
        if (options.containsKey("rules")) {
            selection = selection.rules(values("rules").map(Integer::valueOf).collect(toSet()));
        }
        checker = new Checker(selection);
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 1) {
            var program = Notation.parse(Files.readString(Path.of(arguments[0])));
            var violations = new Checker(Selection.ALL)
                    .check(program, trace -> trace.observations().forEach(System.out::println));
            violations.forEach(System.out::println);
            System.exit(violations.isEmpty() ? 0 : 1);
        }
        var options = new HashMap<String, String>();
        Stream.of(arguments)
                .skip(3)
                .map(each -> each.split("=", 2))
                .forEach(each -> options.put(each[0], each.length > 1 ? each[1] : ""));
        if (arguments.length < 3 || !OPTIONS.containsAll(options.keySet())) {
            System.err.println(USAGE);
            System.exit(2);
        }
        boolean hasFindings = false;
        for (var storage : arguments[0].toUpperCase(Locale.ROOT).split(",", -1)) {
            var run = new LongRun(options);
            run.search(Storage.valueOf(storage), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
            run.printCounterexamples();
            hasFindings |= !run.findings.isEmpty();
        }
        System.exit(hasFindings ? 1 : 0);
    }

    private void search(Storage storage, long first, int count) {
        long start = System.currentTimeMillis();
        long limitMillis = 1_000L * number("seconds", Integer.MAX_VALUE);
        var coverage = new Coverage();
        int done = 0;
        int maxKinds = number("findings", Integer.MAX_VALUE);
        for (; done < count && findings.size() < maxKinds && System.currentTimeMillis() - start < limitMillis; done++) {
            var program = checker.generate(storage, first + done);
            var seen = EnumSet.noneOf(Kind.class);
            for (var violation : checker.check(program, coverage::add)) {
                if (seen.add(violation.kind())) {
                    findings.computeIfAbsent(violation.kind(), _ -> new ArrayList<>())
                            .add(new Finding(program, violation));
                }
            }
        }
        long each = (System.currentTimeMillis() - start) / Math.max(1, done);
        System.out.printf(
                "%s: %d seeds from %d, %d ms each, %d kinds of violation%n",
                storage, done, first, each, findings.size());
        System.out.println("exercised: " + coverage);
        findings.forEach((kind, all) -> System.out.printf(
                "rule %2d %-34s %5d seeds, first %s%n",
                kind.rule(),
                kind,
                all.size(),
                all.stream().limit(5).map(finding -> finding.program().seed()).toList()));
    }

    private void printCounterexamples() {
        var limit = Duration.ofSeconds(number("shrink", 3));
        if (limit.isZero()) {
            return;
        }
        for (var all : findings.values()) {
            var shrunk = checker.shrink(all.getFirst().program(), all.getFirst().violation(), limit);
            System.out.printf("%nseed %d: %s", shrunk.program().seed(), shrunk);
        }
    }

    private <E extends Enum<E>> Set<E> choose(String option, Class<E> type) {
        var named = values(option)
                .map(each -> Enum.valueOf(type, each.replaceFirst("^-", "").toUpperCase(Locale.ROOT)))
                .collect(toSet());
        boolean excludes = options.getOrDefault(option, "-").startsWith("-");
        return EnumSet.allOf(type).stream()
                .filter(each -> named.contains(each) != excludes)
                .collect(toSet());
    }

    private Stream<String> values(String option) {
        return Stream.of(options.getOrDefault(option, "").split(",", -1)).filter(each -> !each.isEmpty());
    }

    private int number(String option, int otherwise) {
        return options.containsKey(option) ? Integer.parseInt(options.get(option)) : otherwise;
    }
}
