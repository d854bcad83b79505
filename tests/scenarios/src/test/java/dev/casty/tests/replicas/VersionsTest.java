package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With consistency {@code ONE}, both sides of a partition stay available and merge their versions afterwards. */
class VersionsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final ClusterScope ONE = ClusterScope.replicas(3).consistency(Consistency.ONE);

    private static CounterRef counter(ClusterSystem node, String name) {
        return node.actor(name, CounterRef.spec().scope(ONE));
    }

    /** Replicas receive changes asynchronously. */
    private static void awaitShipping(ClusterSimulation cluster) {
        cluster.advance(Duration.ofSeconds(1));
    }

    @Test
    void bothSidesCountAndEachAmountCountsOnce() {
        ClusterSimulation.run(1, 3, cluster -> {
            var refs = new ArrayList<CounterRef>();
            for (int i = 0; i < 10; i++) {
                var left = counter(cluster.node(0), "counter-" + i);
                refs.add(left);
                for (int n = 0; n < 10; n++) {
                    left.ask(new Counter.Add(1));
                }
            }
            awaitShipping(cluster);
            cluster.isolate(2);
            eventually(cluster, () -> assertThat(cluster.node(2).members()).hasSize(1));
            eventually(cluster, () -> assertThat(cluster.node(0).members()).hasSize(2));
            for (int i = 0; i < 10; i++) {
                var left = counter(cluster.node(0), "counter-" + i);
                var right = counter(cluster.node(2), "counter-" + i);
                assertThat(left.ask(new Counter.Add(100), TIMEOUT)).isEqualTo(110);
                assertThat(right.ask(new Counter.Add(1000), TIMEOUT)).isEqualTo(1010);
            }
            cluster.heal();
            for (int node = 0; node < 3; node++) {
                for (int i = 0; i < 10; i++) {
                    var ref = counter(cluster.node(node), "counter-" + i);
                    eventuallyAnswered(
                            cluster,
                            () -> assertThat(ref.ask(new Counter.Sum(), SHORT)).isEqualTo(1110));
                }
            }
        });
    }

    @Test
    void withoutMergingTheLastWriterWinsAndTheLossIsReported() {
        ClusterSimulation.run(1, 2, cluster -> {
            var scope = ClusterScope.replicas(2).consistency(Consistency.ONE);
            var events = new CopyOnWriteArrayList<SystemEvent.VersionOverwritten>();
            nodes(cluster).forEach(each -> each.events().subscribe(SystemEvent.VersionOverwritten.class, events::add));
            var left = cluster.node(0).actor("tally", TallyRef.spec().scope(scope));
            var right = cluster.node(1).actor("tally", TallyRef.spec().scope(scope));
            left.ask(new Tally.Add(1));
            awaitShipping(cluster);
            cluster.isolate(1);
            eventuallyAnswered(cluster, () -> left.ask(new Tally.Add(2), SHORT));
            eventuallyAnswered(cluster, () -> right.ask(new Tally.Add(3), SHORT));
            cluster.heal();
            var expected = List.of(1L, 3L);
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(left.ask(new Tally.All(), SHORT))
                            .endsWith(3L)
                            .startsWith(1L));
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(right.ask(new Tally.All(), SHORT)).isEqualTo(left.ask(new Tally.All(), SHORT)));
            assertThat(right.ask(new Tally.All())).containsAll(expected);
            eventually(cluster, () -> assertThat(events).isNotEmpty());
            assertThat(events.getFirst().path()).isEqualTo("one-2:/tally");
        });
    }

    @Test
    void changesAcknowledgedByOneNodeSurviveFailover() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int i = 0; i < 20; i++) {
                counter(cluster.node(0), "counter-" + i).ask(new Counter.Add(i));
            }
            awaitShipping(cluster);
            cluster.kill(2);
            for (int i = 0; i < 20; i++) {
                var ref = counter(cluster.node(1), "counter-" + i);
                int expected = i;
                eventuallyAnswered(
                        cluster,
                        () -> assertThat(ref.ask(new Counter.Sum(), SHORT)).isEqualTo(expected));
            }
        });
    }

    @Test
    void aWriteAfterADeletionOnTheOtherSideSurvives() {
        ClusterSimulation.run(1, 2, cluster -> {
            var scope = ClusterScope.replicas(2).consistency(Consistency.ONE);
            var refs = IntStream.range(0, 2)
                    .mapToObj(each ->
                            cluster.node(each).actor("tally", TallyRef.spec().scope(scope)))
                    .toList();
            refs.getFirst().ask(new Tally.Add(1));
            var host = refs.getFirst().ask(new Tally.Where());
            int owner = cluster.node(0).nodeId().equals(host) ? 0 : 1;
            cluster.advance(SHORT);
            cluster.isolate(1);
            cluster.advance(TIMEOUT);
            refs.get(owner).ask(new Tally.Delete());
            cluster.advance(SHORT);
            refs.get(1 - owner).ask(new Tally.Add(2));
            cluster.heal();
            cluster.advance(TIMEOUT);
            for (var each : refs) {
                assertThat(each.ask(new Tally.All())).containsExactly(1L, 2L);
            }
        });
    }

    /**
     * Adds numbers while the second of two nodes is down, then lets that node continue alone. Returns its count of
     * numbers after one more is added.
     */
    private static int missedByAReplica(int times, Duration away) {
        var size = new AtomicInteger();
        ClusterSimulation.run(1, 2, cluster -> {
            var spec = TallyRef.spec().scope(ClusterScope.replicas(2).consistency(Consistency.ONE));
            var host = cluster.node(0).actor("tally", spec).ask(new Tally.Where());
            int owner = cluster.node(0).nodeId().equals(host) ? 0 : 1;
            cluster.advance(TIMEOUT);
            cluster.kill(1 - owner);
            for (int i = 0; i < 3; i++) {
                cluster.node(owner).actor("tally", spec).ask(new Tally.AddOften(Long.MAX_VALUE, times));
            }
            cluster.advance(away);
            cluster.restart(1 - owner);
            cluster.advance(TIMEOUT);
            cluster.kill(owner);
            cluster.advance(TIMEOUT);
            size.set(cluster.node(1 - owner).actor("tally", spec).ask(new Tally.Add(1)));
        });
        return size.get();
    }

    @Test
    void anImmediatelyRestartedReplicaCatchesUp() {
        assertThat(missedByAReplica(1, Duration.ZERO)).isEqualTo(4);
    }

    @Test
    void aStateLargerThanAMessageIsReplicated() {
        assertThat(missedByAReplica(200_000, TIMEOUT)).isEqualTo(600_001);
    }
}
