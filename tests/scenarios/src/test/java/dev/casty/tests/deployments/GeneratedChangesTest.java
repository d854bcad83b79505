package dev.casty.tests.deployments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks generated changes. */
@Slow
class GeneratedChangesTest {
    @Test
    void aRollbackLosesNoValueAndAnErasureLeavesNoSensitiveOne(@TempDir Path scratch) throws IOException {
        TestSchema.assumeInstalled();
        int changes = Depth.of(2, 5, 400);
        var tally = new Tally();

        Checker.check(Seeds.first(), changes, Depth.isBeforeRelease(), scratch, tally);

        if (!tally.findings.isEmpty()) {
            var finding = tally.findings.getFirst();
            fail("Replay with -Dcasty.seed=" + finding.releases().seed() + " -Dcasty.depth=1: " + finding.report()
                    + tally);
        }
        System.out.print(tally);
        Seeds.checkSample(changes, () -> {
            assertThat(tally.acceptedWrites()).as("writes after a rollback").isPositive();
            assertThat(tally.secrets)
                    .as("sensitive strings before the erasures")
                    .isPositive();
        });
    }
}
