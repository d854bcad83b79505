package dev.casty.tests.scale;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.depth.Depth;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the messages between nodes for a keyed actor on another node than its caller, once that knows the owner of the
 * shard. Pass {@code -Dcasty.sizes=10,30} to choose the numbers of nodes, and {@code -Dcasty.output=all} to see the table.
 */
class MessagesPerActorTest {
    private static final int ACTORS = Depth.isBeforeRelease() ? 100 : 40;
    /** The warm-up uses the keys below this one. */
    private static final int FIRST_MEASURED = 1_000;

    private static final double TOLERANCE = 1.25;

    /** Long enough for the work that follows a reply, such as purging a tombstone. */
    private static final Duration AFTERMATH = ofSeconds(2);

    /** A multiple of the intervals of the periodic messages. */
    private static final Duration WINDOW = ofSeconds(5);

    @Actor
    @Durable
    @Keyed("basket")
    static final class Basket {
        record Add() {}

        record Discard() {}

        int items;

        Basket(int customer) {}

        @On
        String add(Add item, MessagesPerActorTest_BasketContext ctx) {
            items++;
            return ClusterSystem.of(ctx.system()).nodeId();
        }

        @On
        void discard(Discard order, MessagesPerActorTest_BasketContext ctx) {
            ctx.deleteState();
        }
    }

    private record Cost(double creation, double change, double deletion) {}

    private static List<Integer> sizes() {
        var sizes = System.getProperty("casty.sizes", Depth.isBeforeRelease() ? "3,10,30,100" : "3,10");
        return List.of(sizes.split(",")).stream().map(Integer::valueOf).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCostOfAKeyedActorDoesNotGrowWithTheNumberOfNodes(boolean sharesJournal) {
        var costs = new TreeMap<Integer, Cost>();
        for (int size : sizes()) {
            Consumer<ClusterSimulation> test = cluster -> costs.put(size, measure(cluster, sharesJournal));
            if (sharesJournal) {
                ClusterSimulation.runWithSharedJournal(1, size, test);
            } else {
                ClusterSimulation.run(1, size, test);
            }
        }
        System.out.println("| Storage | Nodes | Creation | Change | Deletion |\n|---|---|---|---|---|");
        costs.forEach((size, cost) -> System.out.printf(
                Locale.ROOT,
                "| %s | %d | %.1f | %.1f | %.1f |%n",
                sharesJournal ? "shared journal" : "three replicas",
                size,
                cost.creation(),
                cost.change(),
                cost.deletion()));

        var small = costs.firstEntry().getValue();
        var large = costs.lastEntry().getValue();
        assertThat(large.creation()).isPositive().isLessThanOrEqualTo(TOLERANCE * small.creation());
        assertThat(large.change()).isPositive().isLessThanOrEqualTo(TOLERANCE * small.change());
        assertThat(large.deletion()).isPositive().isLessThanOrEqualTo(TOLERANCE * small.deletion());
    }

    private static Cost measure(ClusterSimulation cluster, boolean sharesJournal) {
        cluster.advance(ofSeconds(15));
        var baskets = new ArrayList<MessagesPerActorTest_BasketRef>();
        var caller = cluster.node(0);
        for (int key = 0; baskets.size() < ACTORS; key++) {
            var owner = MessagesPerActorTest_BasketRef.of(caller, key).ask(new Basket.Add());
            if (!owner.equals(caller.nodeId())) {
                baskets.add(MessagesPerActorTest_BasketRef.of(caller, neighborOf(key, sharesJournal)));
            }
        }
        cluster.advance(ofSeconds(10));
        long idle = count(cluster, () -> {});
        Runnable add = () -> baskets.forEach(each -> each.ask(new Basket.Add()));
        Runnable discard = () -> baskets.forEach(each -> each.ask(new Basket.Discard()));
        return new Cost(
                (double) (count(cluster, add) - idle) / ACTORS,
                (double) (count(cluster, add) - idle) / ACTORS,
                (double) (count(cluster, discard) - idle) / ACTORS);
    }

    /** Returns another key in the same shard. Different keys get different results. */
    private static int neighborOf(int key, boolean sharesJournal) {
        var shard = shardOf(key, sharesJournal);
        return IntStream.iterate(key + FIRST_MEASURED, each -> each + FIRST_MEASURED)
                .filter(each -> shardOf(each, sharesJournal).equals(shard))
                .findFirst()
                .orElseThrow();
    }

    private static Shard shardOf(int key, boolean sharesJournal) {
        var name = "basket-" + key;
        return (sharesJournal ? ShardedName.ofShared(name) : new ShardedName(Consistency.QUORUM, 3, name)).shard();
    }

    /** Returns the messages in one window that begins with the given work. */
    private static long count(ClusterSimulation cluster, Runnable work) {
        long before = received(cluster);
        var end = cluster.now().plus(WINDOW);
        work.run();
        assertThat(end.minus(cluster.now())).isGreaterThan(AFTERMATH);
        cluster.advance(end.minus(cluster.now()));
        return received(cluster) - before;
    }

    private static long received(ClusterSimulation cluster) {
        return IntStream.range(0, cluster.size())
                .mapToLong(each -> SimulationInternals.messagesReceived(cluster, each))
                .sum();
    }
}
