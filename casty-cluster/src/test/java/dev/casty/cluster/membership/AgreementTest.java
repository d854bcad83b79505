package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that after any temporary faults, all running nodes converge on the correct membership and stay there.
 *
 * <p>A failure reports its seed, which {@code -Dcasty.seed=N -Dcasty.depth=1} replays.
 */
@Slow
class AgreementTest {
    /**
     * The number of seeds that the limit on the 98th percentile needs. About 0.8% of all runs exceed that limit, so a
     * sample of this size fails by chance four times in a million.
     */
    private static final int SAMPLE = 1_500;

    private static final int SEEDS = Depth.of(200, SAMPLE, 80_000);

    /** As long as the longest suspicion, so that any suspicion pending at convergence has been resolved. */
    private static final int QUIET = 50;

    @Test
    void allRunningNodesAreMembersEverywhereOnceFaultsEnd() {
        var results = IntStream.builder();
        long runs = Seeds.forEach(SEEDS, seed -> results.add(play(seed)));
        var periods = results.build().sorted().toArray();
        System.out.printf(
                "%,d seeds: agreed after %d periods (median), %d (99 %%), %d (99.9 %%), %d (most)%n",
                runs, part(periods, 0.5), part(periods, 0.99), part(periods, 0.999), part(periods, 1));
        Seeds.checkSample(runs, SAMPLE, () -> {
            assertThat(part(periods, 0.5)).isLessThanOrEqualTo(10);
            assertThat(part(periods, 0.98)).isLessThanOrEqualTo(50);
        });
    }

    private static int part(int[] sorted, double part) {
        return sorted[(int) ((sorted.length - 1) * part)];
    }

    /**
     * Returns the number of periods within which the nodes must converge.
     *
     * <p>In the worst case a single node must detect a failure. With poor local health its periods are nine times as
     * long, and it probes the dead node within two rounds. An unconfirmed suspicion lasts 6 x 5 times the logarithm of
     * the cluster size, and eight times that after recent false positives. The slowest of 100,000 runs took a third of
     * this bound.
     */
    private static int bound(int nodes) {
        return 2 * 9 * (nodes - 1) + (int) (6 * 5 * 8 * Math.max(1, Math.log10(nodes)));
    }

    /** Returns the number of periods until convergence. */
    private static int play(long seed) {
        var cluster = new SimulatedCluster(seed, settings(seed));
        int nodes = 2 + cluster.random().nextInt(seed % 20 == 0 ? 30 : 9);
        var trouble = new FaultInjector(cluster, nodes);
        try {
            for (int number = 0; number < nodes; number++) {
                cluster.start(number, 0);
            }
            trouble.inject();
            int periods = untilTheyAgree(cluster, bound(nodes));
            cluster.check();
            return periods;
        } catch (Throwable e) {
            throw new AssertionError("seed " + seed + ", " + nodes + " nodes:\n" + trouble, e);
        }
    }

    /** In every fourth run, dead members are forgotten quickly. */
    private static SwimSettings settings(long seed) {
        long forget = seed % 4 == 0 ? 20 * SECOND : 3_600 * SECOND;
        return new SwimSettings(SECOND, SECOND / 2, 3, 5, forget);
    }

    private static int untilTheyAgree(SimulatedCluster cluster, int bound) {
        int periods = 0;
        for (int quiet = 0; quiet < QUIET; quiet++) {
            if (!cluster.agrees()) {
                periods += quiet + 1;
                quiet = 0;
                assertThat(periods).as("periods without agreement").isLessThan(bound);
            }
            cluster.run(1);
        }
        return periods;
    }
}
