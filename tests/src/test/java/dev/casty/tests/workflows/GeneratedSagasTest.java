package dev.casty.tests.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks generated sagas, with 100 runs of each class. {@link LongRun} does the same, and prints the counts. */
@Slow
class GeneratedSagasTest {
    @Test
    void aSagaEndsWithAllOfItsEffectsOrNoneUnlessItNeedsAnOperator(@TempDir Path scratch) throws IOException {
        int classes = Depth.of(2, 3, 200);
        var tally = new Tally(finding -> {});

        Checker.check(Seeds.first(), classes, scratch, tally);

        if (!tally.findings.isEmpty()) {
            var finding = tally.findings.getFirst();
            fail("Replay with -Dcasty.seed=" + finding.saga().seed() + " -Dcasty.depth=1: " + finding.report() + tally);
        }
        Seeds.checkSample(classes, () -> {
            assertThat(tally.completed).as("completed runs").isPositive();
            assertThat(tally.undone).as("undone runs").isPositive();
            assertThat(tally.waited).as("runs that needed an operator").isPositive();
        });
    }
}
