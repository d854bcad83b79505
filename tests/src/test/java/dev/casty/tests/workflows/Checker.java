package dev.casty.tests.workflows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.slf4j.LoggerFactory;

/** Generates a saga class for each seed, compiles the classes in batches, and runs the scripts of each. */
final class Checker {
    private static final int BATCH_SIZE = 20;

    private Checker() {}

    static void check(long firstSeed, int classes, Path scratch, Tally tally) throws IOException {
        // The injected faults would fill the log with warnings.
        var logger = (Logger) LoggerFactory.getLogger("dev.casty");
        var level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            for (int i = 0; i < classes; i += BATCH_SIZE) {
                checkBatch(firstSeed + i, Math.min(BATCH_SIZE, classes - i), scratch, tally);
            }
        } finally {
            logger.setLevel(level);
        }
    }

    private static void checkBatch(long firstSeed, int classes, Path scratch, Tally tally) throws IOException {
        var sagas = LongStream.range(firstSeed, firstSeed + classes)
                .mapToObj(ShapeGenerator::generate)
                .toList();
        try (var build = Build.compile(sagas, scratch, tally)) {
            for (var saga : build.sagas()) {
                tally.add(saga);
                ScriptGenerator.generate(saga).forEach(each -> Runner.run(saga, each, build, tally));
            }
        }
    }
}
