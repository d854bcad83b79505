package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Outcome;
import dev.casty.tests.replicas.FaultyCluster.Setup;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks in randomized simulations that clustered actors are linearizable under any fault: no acknowledged change is
 * lost, applied twice, or visible to one read but not to the next.
 */
@Slow
class ReplicasSeedsTest {
    private static final int SEEDS = Depth.of(3, 10, 2_000);

    @ParameterizedTest
    @EnumSource
    void historiesAreLinearizable(Setup setup) {
        var answered = new LongAdder();
        var steps = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            var operations = FaultyCluster.run(setup, seed);
            var report = Linearizability.check(operations, new TallyModel());
            assertThat(report.isExplained()).as("seed %d: %s", seed, report).isTrue();
            answered.add(operations.stream()
                    .filter(each -> each.outcome() instanceof Outcome.Returned)
                    .count());
            steps.add(report.steps());
        });
        System.out.println(runs + " seeds: " + answered.sum() + " answers explained in " + steps.sum() + " steps");
        Seeds.checkSample(runs, () -> assertThat(answered.sum()).isGreaterThan(runs * 20L));
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void theSameSeedGivesTheSameRun(Setup setup) {
        Seeds.once(seed -> assertThat(FaultyCluster.run(setup, seed)).isEqualTo(FaultyCluster.run(setup, seed)));
    }
}
