package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the scenarios of {@link DevelopmentCluster} with nodes that share a database. Each actor has one stored state
 * regardless of its replica count, so there is nothing to merge after a partition, and no quorum to lose.
 */
@Slow
@Rotating
class ClusterScenariosTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final PostgresJournal journal = TestDatabase.journal();
    private final List<ClusterSystem> nodes = new ArrayList<>();

    @BeforeEach
    void start() {
        for (int i = 0; i < 3; i++) {
            nodes.add(ClusterSystem.start(ClusterConfig.local()
                    .port(0)
                    .lease(Duration.ofSeconds(5))
                    .quorumTimeout(Duration.ofSeconds(30))
                    .suspicionMultiplier(50)
                    .askTimeout(TIMEOUT)
                    .journal(journal)
                    .build()));
        }
        // The nodes have no seeds, and discover each other through the database.
        await().atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(each -> each.members().size() == 3));
    }

    @AfterEach
    void close() {
        nodes.forEach(ClusterSystem::close);
    }

    private TurnstileRef turnstile(int node, String name, ClusterScope scope) {
        return nodes.get(node).actor(name, TurnstileRef.spec().scope(scope));
    }

    @Test
    void anActorIsOneActorFromEveryNodeWhateverItsScope() {
        var scopes = List.of(
                ClusterScope.cluster(),
                ClusterScope.replicas(3),
                ClusterScope.replicas(2).consistency(Consistency.ONE));
        for (int node = 0; node < 3; node++) {
            assertThat(turnstile(node, "door", scopes.get(node)).ask(new Turnstile.Pass(node), TIMEOUT))
                    .isEqualTo(node + 1);
        }
        assertThat(turnstile(0, "door", scopes.getLast()).ask(new Turnstile.All()))
                .containsExactly(0L, 1L, 2L);
    }

    @Test
    void actorsSpreadOverTheNodesAndStayAvailableWhenOneLeaves() {
        var hosts = new HashSet<String>();
        await().atMost(TIMEOUT).until(() -> {
            IntStream.range(0, 60)
                    .forEach(each -> hosts.add(turnstile(each % 3, "door-" + each, ClusterScope.cluster())
                            .ask(new Turnstile.Where(), TIMEOUT)));
            return hosts.size() == 3;
        });
        IntStream.range(0, 60)
                .forEach(each ->
                        turnstile(0, "door-" + each, ClusterScope.cluster()).ask(new Turnstile.Pass(each), TIMEOUT));
        nodes.removeLast().close();
        IntStream.range(0, 60)
                .forEach(each -> assertThat(turnstile(1, "door-" + each, ClusterScope.cluster())
                                .ask(new Turnstile.All(), TIMEOUT))
                        .containsExactly((long) each));
    }

    @Test
    void aFailureReachesTheAskerFromWhereverTheActorIs() {
        for (int i = 0; i < 8; i++) {
            BasketRef basket =
                    nodes.getFirst().actor("basket-" + i, BasketRef.spec().scope(ClusterScope.cluster()));
            assertThatThrownBy(() -> basket.ask(new Basket.FillAndFail(3), TIMEOUT))
                    .isInstanceOf(ActorFailedException.class)
                    .hasMessageContaining("out of 3");
        }
    }
}
