package dev.casty.tests.guarantees;

import dev.casty.tests.guarantees.execution.RunawayException;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.oracle.Summary;
import dev.casty.tests.guarantees.oracle.Violation;
import dev.casty.tests.guarantees.program.Generator;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Shrinker;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Generates, runs, judges and shrinks programs. A seed gives the same result as long as the selection is the same. */
public record Checker(Selection selection) {
    /** A shrunk program, and the violation that it still shows. */
    public record Counterexample(Program program, Violation violation) {
        @Override
        public String toString() {
            return violation + "\n" + Notation.print(program);
        }
    }

    /** Runs a program and returns its violations of any kind. */
    public static List<Violation> violations(Program program) {
        return new Checker(Selection.ALL).check(program);
    }

    public Program generate(Storage storage, long seed) {
        return Generator.generate(storage, seed, selection.features(), selection.faults(), selection.required());
    }

    /** Runs a program and returns its violations of the selected kinds. */
    public List<Violation> check(Program program) {
        return check(program, _ -> {});
    }

    /** Like {@link #check(Program)}, and passes the trace to an observer unless the run fails. */
    public List<Violation> check(Program program, Consumer<Trace> observer) {
        return run(program, selection.kinds(), observer).stream()
                .filter(each -> selection.kinds().contains(each.kind()))
                .toList();
    }

    /** Shrinks a program that has the given violation, for about the given time at most. */
    public Counterexample shrink(Program program, Violation violation, Duration limit) {
        // Waiting for one kind only is much faster, but the violation may depend on the longer run.
        var only = Set.of(violation.kind());
        var kinds = find(program, only, violation.kind()).isEmpty() ? selection.kinds() : only;
        var smallest = Shrinker.shrink(
                program, each -> !find(each, kinds, violation.kind()).isEmpty(), limit);
        return new Counterexample(
                smallest,
                find(smallest, kinds, violation.kind()).stream().findFirst().orElse(violation));
    }

    private static List<Violation> find(Program program, Set<Kind> awaited, Kind kind) {
        return run(program, awaited, _ -> {}).stream()
                .filter(each -> each.kind() == kind)
                .toList();
    }

    private static List<Violation> run(Program program, Set<Kind> awaited, Consumer<Trace> observer) {
        try {
            var trace = Runner.run(program, awaited);
            observer.accept(trace);
            var violations = new ArrayList<>(Oracle.check(trace));
            if (violations.isEmpty() && program.isSerial()) {
                Stream.of(Twin.values())
                        .filter(each -> awaited.contains(each.kind))
                        .forEach(each -> violations.addAll(compare(trace, each, awaited)));
            }
            return violations;
        } catch (AssertionError e) {
            var cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof RunawayException) {
                return List.of(new Violation(Kind.NEVER_SETTLES, cause.getMessage()));
            }
            var place = Stream.of(cause.getStackTrace()).limit(8).toList();
            return List.of(new Violation(Kind.RUN_FAILED, cause + " at " + place));
        }
    }

    private static List<Violation> compare(Trace trace, Twin twin, Set<Kind> awaited) {
        var program = twin.of(trace.program());
        if (program.equals(trace.program())) {
            return List.of();
        }
        var other = Runner.run(program, awaited);
        var violations = new ArrayList<>(Oracle.check(other));
        var differences = Summary.of(trace).differences(Summary.of(other));
        if (!differences.isEmpty()) {
            violations.add(new Violation(twin.kind, String.join("; ", differences)));
        }
        return violations;
    }
}
