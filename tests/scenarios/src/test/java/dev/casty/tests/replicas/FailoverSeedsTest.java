package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Measures the failover time in virtual time, with the default settings. */
class FailoverSeedsTest {
    private static final int SEEDS = Depth.of(3, 10, 1_320);
    private static final int NODES = 3;
    /** Until then the first node is still handing shards to the others, so actors may move. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private static final Duration JOURNAL_LATENCY = Duration.ofMillis(20);
    /** A failover waits for about five requests, each of which queues behind a dozen shard lookups. */
    private static final int SLOW_REQUESTS = 5 * 12;

    @Test
    void failoverTakesUnderSixSecondsIfConnectionsAreRefused() {
        assertThat(longest("killed", ClusterSimulation::kill)).isLessThan(Duration.ofSeconds(6));
    }

    @Test
    void failoverTakesUnderTwelveSecondsIfTheNodeGoesSilent() {
        assertThat(longest("silent", ClusterSimulation::isolate)).isLessThan(Duration.ofSeconds(12));
    }

    @Test
    void failoverTakesUnderSixSecondsWithASharedJournal() {
        assertThat(longest(
                        "killed, with a shared journal",
                        ClusterSimulation::kill,
                        (seed, test) -> ClusterSimulation.runWithSharedJournal(seed, NODES, cluster -> {
                            cluster.advance(SETTLING);
                            test.accept(cluster);
                        })))
                .isLessThan(Duration.ofSeconds(6));
    }

    /**
     * The survivors scan all shards of the failed node, and must renew their own leases in between. A node that loses
     * its lease restarts its actors with new fencing tokens.
     */
    @Test
    void survivorsKeepTheirLeasesWhenTheSharedJournalIsSlow() {
        var failovers = new ArrayList<Duration>();
        Seeds.forEach(
                SEEDS,
                seed -> ClusterSimulation.runWithSharedJournal(seed, NODES, cluster -> {
                    cluster.advance(SETTLING);
                    var owner = tally(cluster, 0).ask(new Tally.Where());
                    var bystanders = IntStream.range(0, NODES)
                            .filter(node -> !cluster.node(node).nodeId().equals(owner))
                            .mapToObj(node -> tallyOwnedBy(cluster, node))
                            .toList();
                    var tokens = tokensOf(bystanders);
                    cluster.slowJournal(JOURNAL_LATENCY);

                    var failover = lose(cluster, ClusterSimulation::kill);
                    failovers.add(failover);
                    cluster.advance(SETTLING);

                    assertThat(tokensOf(bystanders)).isEqualTo(tokens);
                    assertThat(failover)
                            .isLessThan(Duration.ofSeconds(6).plus(JOURNAL_LATENCY.multipliedBy(SLOW_REQUESTS)));
                }));
        Seeds.checkSample(
                SEEDS,
                () -> assertThat(failovers)
                        .as("the failovers that the journal's latency has delayed beyond the usual bound")
                        .filteredOn(each -> each.toSeconds() >= 6)
                        .hasSizeLessThanOrEqualTo(failovers.size() * 3 / 10));
    }

    private static TallyRef tallyOwnedBy(ClusterSimulation cluster, int number) {
        var node = cluster.node(number);
        var spec = TallyRef.spec().scope(ClusterScope.replicas(NODES));
        return IntStream.iterate(0, each -> each + 1)
                .mapToObj(each -> node.actor("bystander-" + each, spec))
                .filter(tally -> tally.ask(new Tally.Where()).equals(node.nodeId()))
                .findFirst()
                .orElseThrow();
    }

    private static List<Long> tokensOf(List<TallyRef> tallies) {
        return tallies.stream().map(tally -> tally.ask(new Tally.Token())).toList();
    }

    private static Duration longest(String name, ObjIntConsumer<ClusterSimulation> loss) {
        return longest(name, loss, (seed, test) -> ClusterSimulation.run(seed, NODES, test));
    }

    private static Duration longest(
            String name,
            ObjIntConsumer<ClusterSimulation> loss,
            BiConsumer<Long, Consumer<ClusterSimulation>> simulation) {
        var times = new ArrayList<Duration>();
        Seeds.forEach(SEEDS, seed -> simulation.accept(seed, cluster -> times.add(lose(cluster, loss))));
        times.sort(null);
        System.out.printf("%s: %s half of the times, %s at most%n", name, times.get(times.size() / 2), times.getLast());
        return times.getLast();
    }

    /** Fails the actor's node and returns the time until a surviving node gets a reply. */
    private static Duration lose(ClusterSimulation cluster, ObjIntConsumer<ClusterSimulation> loss) {
        var names = IntStream.range(0, NODES)
                .mapToObj(each -> cluster.node(each).nodeId())
                .toList();
        int owner = names.indexOf(tally(cluster, 0).ask(new Tally.Where()));
        var survivor = tally(cluster, (owner + 1) % NODES);
        survivor.ask(new Tally.Add(1));
        cluster.advance(Duration.ofMillis(new SplittableRandom(cluster.seed()).nextInt(5_000)));
        loss.accept(cluster, owner);
        var begin = cluster.now();
        while (true) {
            try {
                survivor.ask(new Tally.Add(2));
                assertThat(survivor.ask(new Tally.All())).startsWith(1L).endsWith(2L);
                return cluster.now().minus(begin);
            } catch (AskException e) {
                assertThat(cluster.now().minus(begin)).as(e.toString()).isLessThan(Duration.ofMinutes(1));
            }
        }
    }

    private static TallyRef tally(ClusterSimulation cluster, int node) {
        return cluster.node(node).actor("tally", TallyRef.spec().scope(ClusterScope.replicas(NODES)));
    }
}
