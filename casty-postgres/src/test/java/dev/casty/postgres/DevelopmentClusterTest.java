package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A development cluster whose nodes share a database. */
@Slow
class DevelopmentClusterTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static TurnstileRef door(ClusterSystem node) {
        return node.actor("door", TurnstileRef.spec().scope(ClusterScope.cluster()));
    }

    @Test
    void anActorWithoutReplicasOutlivesItsNode() {
        try (var cluster = DevelopmentCluster.startWithSharedJournal(
                2,
                TestDatabase.journal(),
                config -> config.lease(Duration.ofSeconds(3))
                        .quorumTimeout(Duration.ofSeconds(30))
                        .suspicionMultiplier(15))) {
            door(cluster.node(0)).ask(new Turnstile.Pass(7), TIMEOUT);
            var home = door(cluster.node(0)).ask(new Turnstile.Where(), TIMEOUT);
            int killed = home.equals(cluster.node(0).nodeId()) ? 0 : 1;

            cluster.kill(killed);

            var door = door(cluster.node(1 - killed));
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(AskException.class)
                    .untilAsserted(
                            () -> assertThat(door.ask(new Turnstile.All())).containsExactly(7L));
        }
    }
}
