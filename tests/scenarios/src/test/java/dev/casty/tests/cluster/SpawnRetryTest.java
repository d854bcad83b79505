package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A spawn has no caller that could see a failure, so it must not be dropped when the directory is slow. */
class SpawnRetryTest {
    @Test
    void aSpawnSurvivesALookupTimeout() {
        ClusterSimulation.run(1, 4, cluster -> {
            var scope = ClusterScope.cluster();
            cluster.node(1).actor("noter", NoterRef.spec().scope(scope.onThisNode()));
            cluster.advance(Duration.ofSeconds(1));

            // The dead node is the home of some of these names, and the pause outlasts their lookups.
            cluster.kill(3);
            var spawned = IntStream.range(0, 40)
                    .mapToObj(i -> cluster.node(0)
                            .actor("slowpoke-" + i, SlowpokeRef.spec().scope(scope)))
                    .toList();
            cluster.advance(Duration.ofMillis(100));
            cluster.pause(0, true);
            cluster.advance(Duration.ofSeconds(12));
            cluster.pause(0, false);
            cluster.advance(Duration.ofSeconds(60));

            // A ref that another node receives has no spec, so a message through it can't create the actor.
            var noter = cluster.node(0).actor("noter", NoterRef.spec().scope(scope.onThisNode()));
            spawned.forEach(actor -> noter.ask(new Noter.Send(actor, "noter", 1, 1)));
            cluster.advance(Duration.ofSeconds(5));

            assertThat(spawned)
                    .allSatisfy(
                            actor -> assertThat(actor.ask(new Slowpoke.Notes())).containsEntry("noter", List.of(1)));
        });
    }
}
