package dev.casty.tests.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.Health;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Puts coins into many purses of a simulated cluster, and checks that each purse counts every coin once. */
final class Purses {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ClusterSimulation cluster;
    private final int count;
    private int rounds;

    Purses(ClusterSimulation cluster, int count) {
        this.cluster = cluster;
        this.count = count;
    }

    /** Adds a coin to each purse through a node, repeating the requests that fail, and returns how long that took. */
    Duration addToEach(int node) {
        var start = cluster.now();
        rounds++;
        var remaining = IntStream.range(0, count).boxed().toList();
        while (!(remaining = addTo(remaining, node)).isEmpty()) {
            assertThat(cluster.now().minus(start))
                    .as("waiting for %s", remaining)
                    .isLessThan(PATIENCE);
            cluster.advance(RETRY_PAUSE);
        }
        return cluster.now().minus(start);
    }

    /** Like {@link #addToEach}, but every request must succeed at once. */
    void addToEachWithoutFailure(int node) {
        rounds++;
        IntStream.range(0, count)
                .mapToObj(
                        each -> PurseRef.of(cluster.node(node), each).askAsync().add())
                .toList()
                .forEach(reply -> assertThat(cluster.await(reply)).isEqualTo(rounds));
    }

    /** Returns the purses whose request has failed. */
    private List<Integer> addTo(List<Integer> purses, int node) {
        var replies = purses.stream().map(each -> request(each, node)).toList();
        var failed = new ArrayList<Integer>();
        for (int at = 0; at < replies.size(); at++) {
            try {
                assertThat(cluster.await(replies.get(at))).isEqualTo(rounds);
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(AskException.class);
                failed.add(purses.get(at));
            }
        }
        return failed;
    }

    private CompletableFuture<Integer> request(int purse, int node) {
        return PurseRef.of(cluster.node(node), purse)
                .once("coin-" + rounds)
                .askAsync(ASK_TIMEOUT)
                .add();
    }

    /** Returns the node that runs each purse. */
    List<String> hosts(int node) {
        return IntStream.range(0, count)
                .mapToObj(
                        each -> PurseRef.of(cluster.node(node), each).askAsync().host())
                .toList()
                .stream()
                .map(cluster::await)
                .toList();
    }

    /** Returns the texts in the health reports of some nodes. */
    static List<String> reasons(ClusterSimulation cluster, IntStream nodes) {
        return nodes.mapToObj(each -> cluster.node(each).health().reasons())
                .flatMap(List::stream)
                .map(Health.Reason::text)
                .toList();
    }
}
