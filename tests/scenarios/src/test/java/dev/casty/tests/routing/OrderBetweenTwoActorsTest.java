package dev.casty.tests.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each foreman is new to its contractor's node, and gets the contractor's ref while that is still being spawned. */
class OrderBetweenTwoActorsTest {
    private static final int PAIRS = 30;

    @Test
    void inOneProcess() {
        Seeds.forEach(
                Depth.of(1, 2, 50),
                seed -> Simulation.run(seed, new MemoryJournal(), sim -> check(_ -> sim.system(), sim::advance)));
    }

    @Test
    void withReplicas() {
        Seeds.forEach(
                Depth.of(1, 3, 200),
                seed -> ClusterSimulation.run(seed, 3, cluster -> check(cluster::node, cluster::advance)));
    }

    @Test
    void onASharedJournal() {
        Seeds.forEach(
                Depth.of(1, 3, 200),
                seed -> ClusterSimulation.runWithSharedJournal(
                        seed, 3, cluster -> check(cluster::node, cluster::advance)));
    }

    @Test
    void aNoticeAlsoWaitsIfATestPassesALocalRefThroughAnotherNode() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int pair = 0; pair < PAIRS; pair++) {
                var contractor = cluster.node(1).actor("contractor-" + pair, ContractorRef.spec());
                var foreman = ForemanRef.of(cluster.node(0), pair);
                foreman.ask(new Foreman.Watch(contractor));
                cluster.advance(Duration.ofSeconds(1));
                contractor.send(new Contractor.Quit(ForemanRef.of(cluster.node(1), pair)));
                cluster.advance(Duration.ofSeconds(1));

                assertThat(foreman.ask(new Foreman.Notes())).containsExactly("goodbye", "stopped");
            }
        });
    }

    private static void check(IntFunction<ActorSystem> nodes, Consumer<Duration> advance) {
        for (int pair = 0; pair < PAIRS; pair++) {
            int reports = pair % 4;
            var node = nodes.apply(pair % 3);
            var foreman = ForemanRef.of(node, pair);
            foreman.ask(new Foreman.Notes());
            var spec = node instanceof ClusterSystem
                    ? ContractorRef.spec().scope(ClusterScope.cluster())
                    : ContractorRef.spec();
            foreman.ask(new Foreman.Assign(node.actor("contractor-" + pair, spec), reports));
            advance.accept(Duration.ofSeconds(2));

            assertThat(foreman.ask(new Foreman.Notes()))
                    .as("pair %s", pair)
                    .isEqualTo(Stream.concat(
                                    IntStream.range(0, reports).mapToObj(i -> "report " + i),
                                    Stream.of("reply", "goodbye", "stopped"))
                            .toList());
        }
    }
}
