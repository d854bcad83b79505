package dev.casty.tests.guarantees;

import dev.casty.depth.Depth;
import dev.casty.depth.PgBouncer;
import dev.casty.depth.Seeds;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.guarantees.execution.PostgresEnvironment;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Generator;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import dev.casty.tests.guarantees.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs generated programs in real time, on a cluster or in a handover. The nodes reach a real PostgreSQL through
 * PgBouncer in transaction mode. A seed determines the program, but not the interleaving, so a failure saves its trace
 * instead of being shrunk.
 */
@Isolated("redirects Casty's log")
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class PostgresProgramsTest {
    private static final int SEEDS = Depth.of(0, 0, 6);
    private static final int CANDIDATES_PER_SEED = 50;
    private static final int MAX_WAIT_MILLIS = 2_000;

    /** Longer than a lease. */
    private static final int MAX_FAULT_MILLIS = 8_000;

    /**
     * The simulated outbox table can't be restored atomically with a real database, and twins and schedules need
     * virtual time.
     */
    private static final Set<Feature> FEATURES =
            EnumSet.complementOf(EnumSet.of(Feature.OUTBOX, Feature.SERIAL, Feature.SCHEDULES));

    /** How long a busy machine may delay a reminder. No other rule is relaxed. */
    private static final Duration JITTER = Duration.ofSeconds(1);

    @ParameterizedTest
    @EnumSource(names = {"SHARED", "HANDOVER"})
    void generatedProgramsKeepTheGuarantees(Storage storage, @TempDir Path directory) {
        TestSchema.assumeInstalled();
        PgBouncer.assumeInstalled();

        Seeds.forEach(SEEDS, seed -> check(storage, seed, directory));
    }

    private static void check(Storage storage, long seed, Path directory) throws IOException {
        var program = busiestProgram(storage, seed);
        try (var environment = new PostgresEnvironment(directory)) {
            var trace = Runner.run(program, Selection.ALL.kinds(), environment);
            System.out.println("seed " + seed + ": " + summary(trace) + "; " + environment.faults());
            var violations = Oracle.check(trace, JITTER);
            if (!violations.isEmpty()) {
                throw new AssertionError(
                        violations + "\nThe trace is in " + save(trace, seed) + "\n" + Notation.print(program));
            }
        }
    }

    /** Most programs have few requests or no faults, and real time is too expensive for them. */
    private static Program busiestProgram(Storage storage, long seed) {
        return LongStream.range(seed * CANDIDATES_PER_SEED, (seed + 1) * CANDIDATES_PER_SEED)
                .mapToObj(each -> generate(storage, each, storage == Storage.SHARED && seed % 2 == 0))
                .map(PostgresProgramsTest::hurried)
                .max(Comparator.comparingLong(each -> faults(each) * commands(each)))
                .orElseThrow();
    }

    /**
     * A backup here lacks the tables of views, which the shop and the bank have. {@code GeneratedReportsTest} restores
     * those.
     */
    private static Program generate(Storage storage, long seed, boolean rewinds) {
        var features = EnumSet.copyOf(FEATURES);
        var faults = EnumSet.copyOf(PostgresEnvironment.FAULTS);
        features.removeIf(each -> rewinds && (each == Feature.SHOP || each == Feature.BANK));
        faults.removeIf(each -> !rewinds && each.rewinds());
        return Generator.generate(storage, seed, features, faults, rewinds ? Set.of() : Set.of(Feature.BANK));
    }

    private static Program hurried(Program program) {
        return program.withActions(program.actions().stream()
                .map(action -> switch (action) {
                    case Action.Wait(int millis) -> new Action.Wait(Math.min(millis, MAX_WAIT_MILLIS));
                    case Action.Inject(var fault, int target, int millis) ->
                        new Action.Inject(fault, target, Math.min(millis, MAX_FAULT_MILLIS));
                    default -> action;
                })
                .toList());
    }

    private static long faults(Program program) {
        return program.actions().stream()
                .filter(Action.Inject.class::isInstance)
                .map(each -> ((Action.Inject) each).fault())
                .distinct()
                .count();
    }

    private static long commands(Program program) {
        return program.actions().stream()
                .mapToLong(each -> each instanceof Action.Ask ask ? count(ask.commands()) : 0)
                .sum();
    }

    private static long count(List<Command> commands) {
        return commands.stream()
                .mapToLong(each -> each instanceof Command.WithBody outer ? 1 + count(outer.body()) : 1)
                .sum();
    }

    private static String summary(Trace trace) {
        var coverage = new Coverage();
        coverage.add(trace);
        long outages = trace.all(Warning.class).stream()
                .filter(each -> each.text().contains("can't be written"))
                .count();
        return coverage + ", " + outages + " writer outages";
    }

    private static Path save(Trace trace, long seed) throws IOException {
        var file = Files.createDirectories(Path.of("target")).resolve("postgres-" + seed + ".txt");
        return Files.write(
                file.toAbsolutePath(),
                trace.observations().stream().map(Object::toString).toList());
    }
}
