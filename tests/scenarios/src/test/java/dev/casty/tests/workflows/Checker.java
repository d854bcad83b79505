package dev.casty.tests.workflows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Generates a saga class for each seed, compiles the classes in batches, and runs the scripts of each. */
final class Checker {
    private static final int BATCH_SIZE = 20;

    private Checker() {}

    static void check(long firstSeed, int classes, Path scratch, Tally tally) {
        // The injected faults would fill the log with warnings.
        var logger = (Logger) LoggerFactory.getLogger("dev.casty");
        var level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            for (int i = 0; i < classes; i += BATCH_SIZE) {
                var sagas = LongStream.range(firstSeed + i, firstSeed + Math.min(i + BATCH_SIZE, classes))
                        .mapToObj(ShapeGenerator::generate)
                        .toList();
                checkBatch(sagas, scratch, tally);
            }
        } finally {
            logger.setLevel(level);
        }
    }

    private static void checkBatch(List<SagaShape> sagas, Path scratch, Tally tally) {
        var twins = sagas.stream().map(SagaShape::extracted);
        try (var build = Build.compile(Stream.concat(sagas.stream(), twins).toList(), scratch, tally)) {
            for (var saga :
                    build.sagas().stream().filter(each -> !each.isExtracted()).toList()) {
                tally.add(saga);
                var scripts = ScriptGenerator.generate(saga);
                scripts.forEach(each -> Runner.run(saga, each, build, tally));
                if (build.sagas().contains(saga.extracted())) {
                    Runner.run(saga.extracted(), scripts.getFirst(), build, tally);
                    compareShapes(saga, scripts.getFirst().withoutRaces(), build, tally);
                }
            }
        }
    }

    /** Requires the same balances with and without extracted methods, unless a run waits for an operator. */
    static void compareShapes(SagaShape saga, Script script, Build build, Tally tally) {
        var inline = Runner.run(saga, script, build, tally);
        var extracted = Runner.run(saga.extracted(), script, build, tally);
        inline.forEach((run, balances) -> {
            if (!balances.equals(extracted.getOrDefault(run, balances))) {
                var summary = run + " has " + extracted.get(run) + " instead of " + balances;
                tally.add(new Finding(saga.extracted(), Violation.Kind.SHAPE_MATTERS, summary, ""));
            }
        });
    }
}
