package dev.casty.runtime.durable.effects.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.effects.verdict.Evidence.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdict against the table in its decision page. */
class VerdictTest {
    private static final List<Boolean> BOTH = List.of(false, true);

    @Test
    void everyCombinationOfFactsHasOneRowWithItsVerdict() throws IOException {
        var rows = Files.readAllLines(Path.of("../docs/decisions/sagas.md")).stream()
                .filter(line -> line.matches("\\| (handled|missing|rejected) \\|.*"))
                .map(line -> List.of(line.toUpperCase(Locale.ROOT).substring(2).split(" \\| ?")))
                .toList();

        for (var evidence : allEvidence()) {
            assertThat(rows)
                    .as("%s", evidence)
                    .filteredOn(row -> matches(row, evidence))
                    .map(row -> Verdict.valueOf(row.getLast()))
                    .containsExactly(Verdict.of(evidence));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', NOTHING",
        "NOTHING NOTHING, NOTHING",
        "DONE, DONE",
        "UNKNOWN, UNKNOWN",
        "DONE NOTHING, DONE",
        "DONE UNKNOWN, UNKNOWN",
        "DONE DONE, UNKNOWN"
    })
    void oneMessageMatchesOnlyASingleEffect(String parts, Verdict expected) {
        var verdicts =
                Stream.of(parts.split(" ")).filter(each -> !each.isEmpty()).map(Verdict::valueOf);

        assertThat(Verdict.ofParts(verdicts.toList())).isEqualTo(expected);
    }

    private static boolean matches(List<String> row, Evidence evidence) {
        return Answer.valueOf(row.get(0)) == evidence.answer()
                && admits(row.get(1), evidence.hasUnfinishedAttempt())
                && admits(row.get(2), evidence.reachesOutside());
    }

    private static boolean admits(String cell, boolean fact) {
        return cell.equals("ANY") || cell.equals(fact ? "YES" : "NO");
    }

    private static List<Evidence> allEvidence() {
        var all = new ArrayList<Evidence>();
        for (var answer : Answer.values()) {
            for (boolean isUnfinished : BOTH) {
                BOTH.forEach(reachesOutside -> all.add(new Evidence(answer, isUnfinished, reachesOutside)));
            }
        }
        return all;
    }
}
