package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Simulates customers who order from replicated tills through the remaining nodes while other nodes leave. */
final class Shop {
    private static final int TILLS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration MAX_LEAVE_TIME = Duration.ofMinutes(2);

    private final ClusterSimulation cluster;
    private final SplittableRandom random;
    private final int staying;
    private final List<List<Long>> acknowledged = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private Duration slowest = Duration.ZERO;
    private long numbers;
    private long waiting;

    private Shop(ClusterSimulation cluster, int staying) {
        this.cluster = cluster;
        this.staying = staying;
        random = new SplittableRandom(cluster.seed());
        IntStream.range(0, TILLS).forEach(_ -> acknowledged.add(new ArrayList<>()));
    }

    /**
     * Runs a scenario.
     *
     * @param staying the number of founders, which never leave
     * @param joining the number of nodes that join later
     * @param scenario the scenario to run once they have joined
     */
    static void run(long seed, int staying, int joining, Consumer<Shop> scenario) {
        ClusterSimulation.run(seed, staying, cluster -> play(cluster, staying, joining, scenario));
    }

    /** Like {@link #run}, with a shared journal. */
    static void runWithSharedJournal(long seed, int staying, int joining, Consumer<Shop> scenario) {
        ClusterSimulation.runWithSharedJournal(seed, staying, cluster -> play(cluster, staying, joining, scenario));
    }

    private static void play(ClusterSimulation cluster, int staying, int joining, Consumer<Shop> scenario) {
        var shop = new Shop(cluster, staying);
        shop.orderFromAll();
        IntStream.range(0, joining).forEach(_ -> cluster.join());
        shop.trade(Duration.ofSeconds(60));
        scenario.accept(shop);
        shop.trade(Duration.ofSeconds(5));
        cluster.advance(TIMEOUT);
        shop.check();
    }

    ClusterSimulation cluster() {
        return cluster;
    }

    /** Returns the failures of the customers' asks. */
    List<Throwable> failures() {
        return failures;
    }

    /** Returns the number of asks that are still pending after one more second. */
    long waiting() {
        cluster.advance(Duration.ofSeconds(1));
        return waiting;
    }

    // ---- actions

    /** Makes these nodes leave concurrently while customers order, and returns how long that takes. */
    Duration leave(int... nodes) {
        var begin = cluster.now();
        var left = CompletableFuture.allOf(
                IntStream.of(nodes).mapToObj(cluster::leaveAsync).toArray(CompletableFuture[]::new));
        while (!left.isDone()) {
            assertThat(cluster.now().minus(begin)).isLessThan(MAX_LEAVE_TIME);
            trade(Duration.ofMillis(100));
        }
        return cluster.now().minus(begin);
    }

    /** Kills the node after a short random delay. */
    CompletableFuture<Void> killSoon(int node) {
        var time = Duration.ofMillis(random.nextInt(300));
        HourglassRef hourglass = cluster.node(0).actor(HourglassRef.spec());
        return hourglass.askAsync(new Hourglass.Turn(time)).thenRun(() -> cluster.kill(node));
    }

    void trade(Duration time) {
        for (var end = cluster.now().plus(time); cluster.now().compareTo(end) < 0; ) {
            order(random.nextInt(TILLS));
            cluster.advance(Duration.ofMillis(random.nextInt(200)));
        }
    }

    private void orderFromAll() {
        IntStream.range(0, TILLS).forEach(this::order);
    }

    private void order(int till) {
        long number = numbers++;
        note(till, ref(random.nextInt(staying), till).askAsync(new Till.Order(number), TIMEOUT));
    }

    /** Places an order at each till, with a payment that takes the given time. */
    void payAll(Duration time) {
        for (int till = 0; till < TILLS; till++) {
            note(till, ref(random.nextInt(staying), till).askAsync(new Till.Pay(numbers++, time), TIMEOUT));
        }
    }

    private void note(int till, CompletableFuture<Long> answer) {
        var begin = cluster.now();
        waiting++;
        answer.whenComplete((number, failure) -> {
            waiting--;
            var took = cluster.now().minus(begin);
            slowest = took.compareTo(slowest) > 0 ? took : slowest;
            if (failure == null) {
                acknowledged.get(till).add(number);
            } else {
                failures.add(failure);
            }
        });
    }

    // ---- checks

    /**
     * Checks that every remaining node reaches every till, and that each till has every acknowledged order and no
     * duplicates.
     */
    private void check() {
        for (int till = 0; till < TILLS; till++) {
            for (int node = 0; node < staying; node++) {
                List<Long> taken;
                try {
                    taken = ref(node, till).ask(new Till.Taken(), TIMEOUT);
                } catch (AskException e) {
                    throw new AssertionError("node " + node + " gets no answer from till " + till, e);
                }
                assertThat(taken).doesNotHaveDuplicates().containsAll(acknowledged.get(till));
            }
        }
    }

    private TillRef ref(int node, int till) {
        return cluster.node(node).actor("till-" + till, TillRef.spec().scope(ClusterScope.replicas(3)));
    }
}
