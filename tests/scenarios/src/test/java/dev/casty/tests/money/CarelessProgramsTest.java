package dev.casty.tests.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Checks generated handlers and sagas in four forms. {@code -Dcasty.seed=0 -Dcasty.depth=200} runs 200 of each. */
@Slow
class CarelessProgramsTest {
    @Test
    void allFormsAreTreatedAlikeAndLoseNoMoneySilently(@TempDir Path scratch) throws Exception {
        var trials = run(Depth.of(1, 2, 200), scratch);

        var runs = trials.stream()
                .collect(Collectors.groupingBy(
                        each -> each.program().name() + "/" + each.run(), TreeMap::new, Collectors.toList()));
        requireNone(runs.values().stream().flatMap(forms -> problems(forms).limit(1)));
    }

    /** The inline form commits the first two steps together, so it asks the bank before the first delivery arrives. */
    @Test
    void aCrashAtOneSiteCutsOffThePayoutOnlyInAFasterForm(@TempDir Path scratch) throws Exception {
        var crash = new Faults("", Duration.ZERO, "payee", "payer1", Duration.ZERO);

        var forms = Trials.run(List.of(SagaProgram.generate(799_422_148)), scratch).stream()
                .filter(each -> each.faults().equals(crash))
                .toList();

        assertThat(forms)
                .extracting(Trial::form, Trial::isRefusedBeforeCrash, Trial::outcome)
                .contains(tuple(Form.INLINE, true, Outcome.HELD), tuple(Form.EXTRACTED, false, Outcome.RIGHT));
        assertThat(problems(forms)).isEmpty();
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

    private static List<Trial> run(int seeds, Path scratch) throws Exception {
        // The injected faults would fill the log with warnings.
        var logger = (Logger) LoggerFactory.getLogger("dev.casty");
        var level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            var trials = Trials.run(Program.generate(Seeds.first(), seeds), scratch);
            System.out.print(Trials.summary(trials));
            return trials;
        } finally {
            logger.setLevel(level);
        }
    }
}
