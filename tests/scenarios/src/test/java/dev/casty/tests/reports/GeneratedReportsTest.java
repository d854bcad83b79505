package dev.casty.tests.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.PgBouncer;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.reports.Runner.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks generated programs on PostgreSQL. */
@Slow
class GeneratedReportsTest {
    @Test
    void eachViewEqualsItsStatesAndEachProjectionItsEvents(@TempDir Path scratch) throws IOException {
        TestSchema.assumeInstalled();
        PgBouncer.assumeInstalled();
        int runs = Depth.of(2, 2, 100);
        var seeds = LongStream.iterate(Seeds.first(), each -> each + 1)
                .filter(each -> isAffordable(Setup.of(each)))
                .limit(runs)
                .boxed()
                .toList();
        var tally = new Tally();
        var findings = new ConcurrentLinkedQueue<Finding>();

        Checker.check(seeds, scratch, tally, findings::add);

        var finding = findings.peek();
        if (finding != null) {
            boolean isReplay = Long.getLong("casty.seed") != null && runs == 1;
            finding = isReplay ? Checker.minimize(seeds.getFirst(), scratch).orElse(finding) : finding;
            fail(
                    "Replay with -Dcasty.seed=" + finding.program().seed() + " -Dcasty.depth=1: " + finding.report()
                            + finding.sources() + tally,
                    finding.violation());
        }
        System.out.print(tally);
        Seeds.checkSample(runs, () -> {
            assertThat(tally.of("queries on views")).isPositive();
            assertThat(tally.of("projections")).isPositive();
            assertThat(tally.of("searches for erased values")).isPositive();
        });
    }

    /** A cluster waits for real leases, so it runs only before a release and in a replay. */
    private static boolean isAffordable(Setup setup) {
        return Depth.isBeforeRelease() || Long.getLong("casty.seed") != null || !setup.isCluster();
    }
}
