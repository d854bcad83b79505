package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Operation;
import dev.casty.testkit.history.Outcome;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Like {@link ReplicasSeedsTest}, for clusters with a shared journal, in which any node can take over any actor. */
@Slow
class SharedJournalSeedsTest {
    private static final int SEEDS = Depth.of(2, 6, 800);

    @Test
    void historiesAreLinearizable() {
        assertLinearizable(FaultyCluster::runWithSharedJournal);
    }

    /** The nodes have journals and replicas, but no founders. */
    @Test
    void historiesAreLinearizableWithADatabaseAsTheAuthority() {
        assertLinearizable(FaultyCluster::runWithAuthority);
    }

    private static void assertLinearizable(LongFunction<List<Operation<Record, List<Long>>>> run) {
        var answered = new LongAdder();
        Seeds.forEach(SEEDS, seed -> {
            var operations = run.apply(seed);
            var report = Linearizability.check(operations, new TallyModel());
            assertThat(report.isExplained()).as("seed %d: %s", seed, report).isTrue();
            answered.add(operations.stream()
                    .filter(each -> each.outcome() instanceof Outcome.Returned)
                    .count());
        });
        System.out.println(SEEDS + " seeds: " + answered.sum() + " answers explained");
        Seeds.checkSample(SEEDS, () -> assertThat(answered.sum()).isGreaterThan(SEEDS * 20L));
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        Seeds.once(seed -> {
            assertThat(FaultyCluster.runWithSharedJournal(seed)).isEqualTo(FaultyCluster.runWithSharedJournal(seed));
        });
    }
}
