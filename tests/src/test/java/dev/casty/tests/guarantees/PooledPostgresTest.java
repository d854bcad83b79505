package dev.casty.tests.guarantees;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.PgBouncer;
import dev.casty.depth.Seeds;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.guarantees.execution.PostgresEnvironment;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Generator;
import dev.casty.tests.guarantees.program.Printer;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs generated programs in real time, on a cluster that reaches a real PostgreSQL through PgBouncer in transaction
 * mode. A seed determines the program, but not the interleaving, so a failure saves its trace instead of being shrunk.
 */
@Isolated("redirects Casty's log")
@EnabledIfSystemProperty(named = "casty.depth", matches = "night|\\d+")
class PooledPostgresTest {
    private static final int SEEDS = Depth.of(0, 0, 10);
    private static final int CANDIDATES_PER_SEED = 50;

    /** The simulated outbox table can't be restored atomically with a real database. */
    private static final Set<Feature> FEATURES = EnumSet.complementOf(EnumSet.of(Feature.OUTBOX));

    /** How long a busy machine may delay a reminder. No other rule is relaxed. */
    private static final Duration JITTER = Duration.ofSeconds(1);

    @Test
    void generatedProgramsKeepTheGuarantees(@TempDir Path directory) {
        boolean isRequired = "required".equals(System.getProperty("casty.test.postgres"));
        assumeTrue(isRequired || PostgresServer.isInstalled(), PostgresServer.MISSING);
        PgBouncer.assumeInstalled();

        Seeds.forEach(SEEDS, seed -> check(seed, directory));
    }

    private static void check(long seed, Path directory) throws IOException {
        var program = busiestProgram(seed);
        try (var environment = new PostgresEnvironment(directory)) {
            var trace = Runner.run(program, Selection.ALL.kinds(), environment);
            System.out.println("seed " + seed + ": " + summary(trace) + "; " + environment.faults());
            var violations = Oracle.check(trace, JITTER);
            if (!violations.isEmpty()) {
                throw new AssertionError(
                        violations + "\nThe trace is in " + save(trace, seed) + "\n" + Printer.asTest(program));
            }
        }
    }

    /** Most programs have few requests or no faults, and real time is too expensive for them. */
    private static Program busiestProgram(long seed) {
        return LongStream.range(seed * CANDIDATES_PER_SEED, (seed + 1) * CANDIDATES_PER_SEED)
                .mapToObj(each ->
                        Generator.generate(Storage.SHARED, each, FEATURES, PostgresEnvironment.FAULTS, Set.of()))
                .max(Comparator.comparingLong(each -> faults(each) * commands(each)))
                .orElseThrow();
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
        var file = Files.createDirectories(Path.of("target")).resolve("pooled-postgres-" + seed + ".txt");
        return Files.write(
                file.toAbsolutePath(),
                trace.observations().stream().map(Object::toString).toList());
    }
}
