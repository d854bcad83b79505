package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Outcome;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/**
 * Checks in randomized simulations that replicated actors are linearizable under any fault: no acknowledged change is
 * lost, applied twice, or visible to one read but not to the next.
 */
@Slow
class ReplicasSeedsTest {
    private static final int SEEDS = Depth.of(3, 9, 2_000);

    @Test
    void historiesAreLinearizable() {
        var answered = new LongAdder();
        var steps = new LongAdder();
        Seeds.forEach(SEEDS, seed -> {
            var operations = FaultyCluster.run(seed);
            var report = Linearizability.check(operations, new TallyModel());
            assertThat(report.isExplained()).as("seed %d: %s", seed, report).isTrue();
            answered.add(operations.stream()
                    .filter(each -> each.outcome() instanceof Outcome.Returned)
                    .count());
            steps.add(report.steps());
        });
        System.out.println(SEEDS + " seeds: " + answered.sum() + " answers explained in " + steps.sum() + " steps");
        Seeds.checkSample(SEEDS, () -> assertThat(answered.sum()).isGreaterThan(SEEDS * 20L));
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        Seeds.once(seed -> assertThat(FaultyCluster.run(seed)).isEqualTo(FaultyCluster.run(seed)));
    }
}
