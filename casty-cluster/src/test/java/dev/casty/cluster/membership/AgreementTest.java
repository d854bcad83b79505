package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * After any faults that end, all who run agree that exactly they do, and on nothing else from then on.
 *
 * <p>What fails says its seed, and {@code -Dcasty.seed=N -Dcasty.depth=1} runs it again.
 */
class AgreementTest {
    private static final int SEEDS = Depth.of(200, 1_500, 80_000);

    /** As long as the longest suspicion: whoever is suspected when they begin to agree has had its verdict. */
    private static final int QUIET = 50;

    @Test
    void whoeverRunsWhenTheTroubleIsOverIsAMemberForAll() {
        var periods = new int[SEEDS];
        Seeds.forEach(SEEDS, seed -> periods[(int) (seed - Seeds.first())] = play(seed));
        Arrays.sort(periods);
        System.out.printf(
                "%,d seeds: agreed after %d periods (median), %d (99 %%), %d (99.9 %%), %d (most)%n",
                SEEDS, part(periods, 0.5), part(periods, 0.99), part(periods, 0.999), periods[SEEDS - 1]);
        Seeds.checkSample(SEEDS, () -> {
            assertThat(part(periods, 0.5)).isLessThanOrEqualTo(10);
            assertThat(part(periods, 0.98)).isLessThanOrEqualTo(50);
        });
    }

    private static int part(int[] sorted, double part) {
        return sorted[(int) ((sorted.length - 1) * part)];
    }

    /**
     * In how many periods they must agree. A node that doubts itself as much as it can has periods nine times as long, and comes to
     * one that is dead within two rounds; all look for it, and the first one who finds it is enough, but there may be no other. Who
     * accuses alone waits 6 x 5 times the logarithm, and eight times as long if it was wrong of late. All this together is bad luck
     * that was never seen: of 100,000 runs the slowest took a third of it.
     */
    private static int bound(int nodes) {
        return 2 * 9 * (nodes - 1) + (int) (6 * 5 * 8 * Math.max(1, Math.log10(nodes)));
    }

    /** How many periods it took. */
    private static int play(long seed) {
        var cluster = new SimulatedCluster(seed, settings(seed));
        int nodes = 2 + cluster.random().nextInt(seed % 20 == 0 ? 30 : 9);
        var trouble = new Trouble(cluster, nodes);
        try {
            for (int number = 0; number < nodes; number++) {
                cluster.start(number, 0);
            }
            trouble.make();
            int periods = untilTheyAgree(cluster, bound(nodes));
            cluster.check();
            return periods;
        } catch (Throwable e) {
            throw new AssertionError("seed " + seed + ", " + nodes + " nodes:\n" + trouble, e);
        }
    }

    /** In every fourth run those who are gone are forgotten soon. */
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
