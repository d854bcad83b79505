package dev.casty.tests.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Released;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Checks generated handlers and sagas in four forms. {@code -Dcasty.seed=0 -Dcasty.depth=200} runs 200 of each. */
@Slow
class CarelessProgramsTest {
    /** The last release without version 3. */
    private static final String RELEASE = "264ef35a";

    private static final String FIRST_WITH_VERSION_3 = "8f712c37";

    @Test
    void version3TreatsAllFormsAlikeAndLosesNoMoneySilently(@TempDir Path scratch) throws Exception {
        int seeds = Depth.of(1, 2, 200);
        var trials = run(seeds, Defaults.V3, scratch);

        var runs = trials.stream()
                .collect(Collectors.groupingBy(
                        each -> each.program().name() + "/" + each.run(), TreeMap::new, Collectors.toList()));
        requireNone(runs.values().stream().flatMap(forms -> problems(forms).limit(1)));
        if (Depth.of(0, 0, 1) > 0) {
            compareWithRelease(
                    trials,
                    runOnRelease(FIRST_WITH_VERSION_3, seeds, Defaults.V3, scratch.resolve("right.properties")));
        }
    }

    /** The inline form commits the first two steps together, so it asks the bank before the first delivery arrives. */
    @Test
    void aCrashAtOneSiteCutsOffThePayoutOnlyInAFasterForm(@TempDir Path scratch) throws Exception {
        var crash = new Faults("", Duration.ZERO, "payee", "payer1", Duration.ZERO);

        var forms = Trials.run(List.of(SagaProgram.generate(799_422_148)), Defaults.V3, scratch).stream()
                .filter(each -> each.faults().equals(crash))
                .toList();

        assertThat(forms)
                .extracting(Trial::form, Trial::isRefusedBeforeCrash, Trial::outcome)
                .contains(tuple(Form.INLINE, true, Outcome.HELD), tuple(Form.EXTRACTED, false, Outcome.RIGHT));
        assertThat(problems(forms)).isEmpty();
    }

    /** A run that was right must stay so, unless it was lucky: its program loses money if the fault strikes a little later. Prints those by cause. */
    private static void compareWithRelease(List<Trial> trials, Properties right) {
        var changed = trials.stream()
                .filter(each -> right.containsKey(each.key()) && each.outcome() != Outcome.RIGHT)
                .toList();
        System.out.println("of " + right.size() + " runs that were right, these now wait: "
                + changed.stream()
                        .collect(Collectors.groupingBy(
                                CarelessProgramsTest::causeOf, TreeMap::new, Collectors.counting())));
        requireNone(changed.stream()
                .filter(each -> each.outcome() != Outcome.HELD || doubtOf(each).isEmpty())
                .map(each -> each.describe("was " + right.getProperty(each.key()))));
    }

    private static String causeOf(Trial trial) {
        boolean isDocumented = trial.program() instanceof SagaProgram saga && saga.hasDocumentedShape();
        return doubtOf(trial) + (isDocumented ? " in a documented shape" : " in another shape");
    }

    private static String doubtOf(Trial trial) {
        if (trial.details().contains("is not retried until")) {
            return "a parked rejection";
        }
        return trial.program() instanceof SagaProgram saga && saga.outlastsTimeoutOf(trial.step())
                ? "a call at the point of no return whose receiver has made a once ask"
                : "";
    }

    @ParameterizedTest
    @EnumSource(names = {"V1", "V2"})
    void aRunThatWasRightKeepsItsResult(Defaults defaults, @TempDir Path scratch) throws Exception {
        int seeds = Depth.of(0, 0, 200);
        assumeTrue(seeds > 0, "runs before a release, or with a numeric depth");
        var right = runOnRelease(RELEASE, seeds, defaults, scratch.resolve("right.properties"));

        var trials = run(seeds, defaults, scratch);

        assertThat(right).isNotEmpty();
        requireNone(trials.stream()
                .filter(each -> !right.getProperty(each.key(), each.result()).equals(each.result()))
                .map(each -> each.describe("was " + right.getProperty(each.key()))));
    }

    private static Stream<String> problems(List<Trial> forms) {
        return forms.stream().mapMulti((each, problems) -> {
            var first = forms.stream().filter(each::isComparableTo).findFirst().orElseThrow();
            if (each.outcome() == Outcome.SILENTLY_WRONG) {
                problems.accept(each.describe("is silently wrong"));
            } else if (!each.result().equals(first.result())) {
                problems.accept(each.describe("differs from " + first.form() + " with " + first.result()));
            } else if (each.program().isCareful()
                    && !each.isExcused()
                    && (each.outcome() != Outcome.RIGHT || each.hasHazard())) {
                problems.accept(each.describe("is careful, but was rejected or reported"));
            }
        });
    }

    private static void requireNone(Stream<String> problems) {
        var all = problems.toList();
        all.forEach(System.out::println);
        assertThat(all)
                .withFailMessage(() -> all.size() + " runs have failed. The first is " + all.getFirst())
                .isEmpty();
    }

    private static List<Trial> run(int seeds, Defaults defaults, Path scratch) throws Exception {
        // The injected faults would fill the log with warnings.
        var logger = (Logger) LoggerFactory.getLogger("dev.casty");
        var level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            var trials = Trials.run(Program.generate(Seeds.first(), seeds), defaults, scratch);
            System.out.print(defaults + ":\n" + Trials.summary(trials));
            return trials;
        } finally {
            logger.setLevel(level);
        }
    }

    private static Properties runOnRelease(String release, int seeds, Defaults defaults, Path file) throws Exception {
        var classPath = String.join(
                File.pathSeparator,
                Released.classPath(release, "annotations", "runtime", "processor", "testkit", "cluster", "journal"),
                Sources.classPathOf(Trials.class, Compiled.class));
        var output = Jvm.of(
                        classPath,
                        Trials.class.getName(),
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-D" + Trials.FORMS + "=" + System.getProperty(Trials.FORMS, ""),
                        "-Xms512m",
                        "-XX:TieredStopAtLevel=4",
                        "-Djdk.virtualThreadScheduler.parallelism=1")
                .run(Long.toString(Seeds.first()), Integer.toString(seeds), defaults.name(), file.toString())
                .requireSuccess();
        System.out.print(defaults + " on " + release + ":\n" + output);
        var right = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            right.load(in);
        }
        return right;
    }
}
