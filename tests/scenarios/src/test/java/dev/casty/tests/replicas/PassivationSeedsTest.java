package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.replicas.Sleeper.Life;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Randomized simulations in which actors are passivated constantly, because senders pause for about the idle timeout.
 */
@Slow
class PassivationSeedsTest {
    private static final int SEEDS = Depth.of(3, 9, 1_320);
    private static final int NODES = 3;
    private static final int ROUNDS = 60;
    private static final Duration IDLE = Duration.ofMillis(200);

    static List<ClusterScope> scopes() {
        return List.of(
                ClusterScope.replicas(3),
                ClusterScope.replicas(2).consistency(Consistency.ONE),
                ClusterScope.cluster());
    }

    /** The number of activations in all runs. */
    private long starts;

    @ParameterizedTest
    @MethodSource("scopes")
    void withoutFaultsNoAskFailsAndNoMessageIsLostOrReordered(ClusterScope scope) {
        long runs = Seeds.forEach(
                SEEDS / 3,
                seed -> ClusterSimulation.run(
                        seed, NODES, cluster -> sendWithPauses(cluster, scope.passivateAfter(IDLE))));
        Seeds.checkSample(runs, () -> assertThat(starts).as("begun in all").isGreaterThan(runs * 10));
    }

    private void sendWithPauses(ClusterSimulation cluster, ClusterScope scope) {
        var random = new SplittableRandom(cluster.seed());
        var delay = Duration.ofMillis(1 + random.nextInt(20));
        cluster.delay(delay, delay);
        var refs = new ArrayList<SleeperRef>();
        for (int node = 0; node < NODES; node++) {
            refs.add(cluster.node(node).actor("sleeper", SleeperRef.spec().scope(scope)));
        }
        var asked = new ArrayList<CompletableFuture<Void>>();
        for (int round = 0; round < ROUNDS; round++) {
            for (int node = 0; node < NODES; node++) {
                var note = new Sleeper.Note(node, round);
                if (random.nextBoolean()) {
                    refs.get(node).send(note);
                } else {
                    asked.add(refs.get(node).askAsync(note));
                }
                cluster.advance(Duration.ofMillis(random.nextInt(20)));
            }
            cluster.advance(IDLE.plusMillis(random.nextInt(-100, 30)));
        }
        cluster.advance(Duration.ofSeconds(5));
        assertThat(asked).allSatisfy(each -> assertThat(each).isCompleted());
        var life = refs.getFirst().ask(new Sleeper.Look());
        assertThat(life).isEqualTo(new Life(life.starts(), life.starts() - 1, (long) NODES * ROUNDS, 0));
        starts += life.starts();
    }
}
