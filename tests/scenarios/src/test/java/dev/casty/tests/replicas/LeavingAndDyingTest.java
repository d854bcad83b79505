package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A node leaves before it has received its replica, and another node dies immediately afterwards. */
class LeavingAndDyingTest {
    private static final int SEEDS = 5;

    private static boolean isAnswered(BooleanSupplier ask) {
        try {
            return ask.getAsBoolean();
        } catch (AskException _) {
            return false;
        }
    }

    private static void write(ClusterSimulation simulation, int node, String seed) {
        var tally = simulation.node(node).actor("register", TallyRef.spec().scope(ClusterScope.replicas(3)));
        assertThat(simulation.await(Duration.ofMinutes(1), () -> isAnswered(() -> tally.ask(new Tally.Add(1)) > 0)))
                .as(seed)
                .isTrue();
    }

    @Test
    void theRemainingNodesStayAvailable() {
        for (long seed = 11; seed < 11 + SEEDS; seed++) {
            var what = "seed " + seed;
            ClusterSimulation.run(seed, 3, simulation -> {
                simulation.delay(Duration.ofMillis(1), Duration.ofMillis(5));
                write(simulation, 0, what);
                int fourth = simulation.join();
                simulation.await(
                        Duration.ofMinutes(1),
                        () -> simulation.node(0).members().size() == 4);
                write(simulation, fourth, what);
                simulation.leave(fourth);
                simulation.kill(1);
                simulation.advance(Duration.ofSeconds(30));
                write(simulation, 0, what);
            });
        }
    }
}
