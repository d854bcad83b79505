package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A caller that looks up its actor for each message holds nothing that keeps the route in memory. */
class OrderWithoutRefsTest {
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(each -> "k" + each).toList();
    /** Long enough for a leaving node to stop its actors while messages to them are in flight. */
    private static final Duration LATENCY = Duration.ofMillis(50);

    @Test
    void oneWayMessagesKeepTheirOrderWhileTheActorMoves() {
        Seeds.forEach(
                Depth.of(1, 2, 50),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    var caller = cluster.node(0);
                    cluster.advance(Duration.ofSeconds(5));
                    addToEachCart(caller, "before");
                    cluster.advance(Duration.ofSeconds(2));
                    cluster.delay(LATENCY, LATENCY);

                    addToEachCart(caller, "in flight");
                    collectUnusedTargets(caller);
                    addToEachCart(caller, "after");
                    cluster.leave(1);
                    cluster.advance(Duration.ofSeconds(2));

                    assertThat(KEYS)
                            .allSatisfy(
                                    key -> assertThat(CartRef.of(caller, key).ask(new Cart.GetItems()))
                                            .containsExactly("before", "in flight", "after"));
                }));
    }

    private static void addToEachCart(ClusterSystem caller, String article) {
        KEYS.forEach(key -> CartRef.of(caller, key).send(new Cart.Add(article)));
    }

    /**
     * A simulation keeps the targets created since the last call of {@code keepTargets}. Another call releases
     * the existing ones, at a point that is the same in every run.
     */
    private static void collectUnusedTargets(ClusterSystem system) {
        ((DefaultClusterSystem) system).node().keepTargets();
        System.gc();
    }
}
