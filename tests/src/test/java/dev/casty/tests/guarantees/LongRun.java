package dev.casty.tests.guarantees;

import static java.util.stream.Collectors.toSet;

import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.oracle.Violation;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Printer;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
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
        usage: LongRun file|replicas|shared[,...] FIRST_SEED COUNT [OPTION...]
          features=A,B  faults=A,B  kinds=A,B   use only these; with -A,-B all but these; may be empty
          always=DEPLOY                         use these features in every program: KEYS and those after it
          rules=3,4                             report only these rules
          shrink=N                              seconds of shrinking for each kind (default 3); 0 prints only counts
          print=test|line|trace                 the form of a shrunk program (default test)
          seconds=N                             start no new seed after this time\
        """;
    private static final Set<String> OPTIONS =
            Set.of("features", "faults", "kinds", "always", "rules", "shrink", "print", "seconds");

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

    public static void main(String[] arguments) {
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
        for (; done < count && System.currentTimeMillis() - start < limitMillis; done++) {
            var program = checker.generate(storage, first + done);
            var seen = EnumSet.noneOf(Kind.class);
            for (var violation : checker.check(program, coverage::add)) {
                if (seen.add(violation.kind())) {
                    findings.computeIfAbsent(violation.kind(), any -> new ArrayList<>())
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
        var form = options.getOrDefault("print", "test");
        if (limit.isZero()) {
            return;
        }
        for (var all : findings.values()) {
            var shrunk = checker.shrink(all.getFirst().program(), all.getFirst().violation(), limit);
            var program = shrunk.program();
            System.out.printf("%n%s seed %d: %s%n", program.storage(), program.seed(), shrunk.violation());
            System.out.println(form.equals("test") ? Printer.asTest(program) : "  " + Printer.asLine(program));
            if (form.equals("trace")
                    && !Set.of(Kind.RUN_FAILED, Kind.NEVER_SETTLES)
                            .contains(shrunk.violation().kind())) {
                Runner.run(program, checker.selection().kinds()).observations().forEach(System.out::println);
            }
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
