package dev.casty.tests.leaving;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** All nodes leave together, and a bare majority returns that responds as slowly as cold JVMs with little CPU do. */
class SlowRestartTest {
    private static final int TILLS = 5;

    @Test
    void aSlowMajorityRecoversAllOrdersAndKeepsItsLeases() {
        Seeds.forEach(Depth.of(1, 2, 100), seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                tills(cluster).forEach(each -> each.ask(new Till.Order(1)));
                IntStream.range(0, 3).mapToObj(cluster::leaveAsync).toList().forEach(cluster::await);

                cluster.delay(Duration.ofMillis(150), Duration.ofMillis(250));
                cluster.restart(0);
                cluster.restart(1);

                for (var till : tills(cluster)) {
                    eventuallyAnswered(
                            cluster,
                            () -> assertThat(till.ask(new Till.Taken())).containsExactly(1L));
                }
                assertThat(cluster.await(Duration.ofSeconds(30), () -> hasLostLease(cluster)))
                        .as("a node loses its lease")
                        .isFalse();
            });
        });
    }

    private static boolean hasLostLease(ClusterSimulation cluster) {
        return IntStream.of(0, 1)
                .anyMatch(each -> cluster.node(each).health().toString().contains("no majority of the founders"));
    }

    private static List<TillRef> tills(ClusterSimulation cluster) {
        var spec = TillRef.spec().scope(ClusterScope.replicas(3));
        return IntStream.range(0, TILLS)
                .<TillRef>mapToObj(each -> cluster.node(0).actor("till-" + each, spec))
                .toList();
    }
}
