package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.NodeInternals;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node forges replies to owner lookups that were sent to other nodes. */
class ImpostorTest {
    private static final Duration DELAY = Duration.ofMillis(10);
    private static final int QUESTIONS = 20;

    private static TallyRef tally(ClusterSystem node, String name) {
        return node.actor(name, TallyRef.spec().scope(ClusterScope.replicas(3)));
    }

    @Test
    void onlyTheQueriedNodeCanAnswerALookup() {
        ClusterSimulation.run(1, 3, cluster -> {
            var impostor = cluster.node(1);
            var name = IntStream.range(0, 100)
                    .mapToObj(i -> "tally-" + i)
                    .filter(each -> tally(impostor, each)
                            .ask(new Tally.Where())
                            .equals(cluster.node(2).nodeId()))
                    .findFirst()
                    .orElseThrow();
            cluster.delay(DELAY, DELAY);
            var answer = tally(cluster.node(0), name).askAsync(new Tally.Add(7));
            for (int i = 0; i < 100; i++) {
                NodeInternals.forgeRejections(impostor, cluster.node(0), QUESTIONS);
                cluster.advance(Duration.ofMillis(1));
            }
            assertThat(answer).isCompleted();
        });
    }
}
