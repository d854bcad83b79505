package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Replicated actors in a simulated cluster. */
class ReplicatedActorsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ClusterScope THREE = ClusterScope.replicas(3);

    private static TallyRef tally(ClusterSimulation cluster, int node, String name) {
        return cluster.node(node).actor(name, TallyRef.spec().scope(THREE));
    }

    /** Returns the name of an actor that runs on the given node. */
    private static String nameOn(ClusterSimulation cluster, int node) {
        var id = cluster.node(node).nodeId();
        int number = 0;
        while (!tally(cluster, 0, "tally-" + number).ask(new Tally.Where()).equals(id)) {
            number++;
        }
        return "tally-" + number;
    }

    @Test
    void allNodesReachTheSameActor() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int i = 0; i < 30; i++) {
                tally(cluster, i % 3, "tally").ask(new Tally.Add(i));
            }
            for (int node = 0; node < 3; node++) {
                assertThat(tally(cluster, node, "tally").ask(new Tally.All()))
                        .isEqualTo(LongStream.range(0, 30).boxed().toList());
            }
        });
    }

    @Test
    void actorsAreDistributedOverTheNodes() {
        ClusterSimulation.run(1, 3, cluster -> {
            var nodes = new HashSet<String>();
            for (int i = 0; i < 60; i++) {
                nodes.add(tally(cluster, 0, "tally-" + i).ask(new Tally.Where()));
            }
            assertThat(nodes).hasSize(3);
        });
    }

    @Test
    void nothingAcknowledgedIsLostWithTheOwner() {
        ClusterSimulation.run(1, 3, cluster -> {
            var victim = cluster.node(2).nodeId();
            var ref = tally(cluster, 0, nameOn(cluster, 2));
            for (long each = 0; each < 100; each++) {
                ref.ask(new Tally.Add(each));
            }
            cluster.kill(2);
            eventuallyAnswered(
                    cluster, () -> assertThat(ref.ask(new Tally.Add(100))).isGreaterThan(100));
            var all = new ArrayList<>(ref.ask(new Tally.All()));
            assertThat(all).startsWith(LongStream.range(0, 101).boxed().toArray(Long[]::new));
            assertThat(ref.ask(new Tally.Where())).isNotEqualTo(victim);
        });
    }

    @Test
    void aLaterOwnerHasALargerFencingToken() {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = tally(cluster, 0, nameOn(cluster, 2));
            long first = ref.ask(new Tally.Token());
            assertThat(first).isPositive();
            assertThat(ref.ask(new Tally.Token())).as("as long as it is owned").isGreaterThanOrEqualTo(first);
            long last = ref.ask(new Tally.Token());
            cluster.kill(2);
            eventuallyAnswered(
                    cluster, () -> assertThat(ref.ask(new Tally.Token())).isGreaterThan(last));
        });
    }

    @Test
    void scopesWithoutConsensusHaveNoFencingToken() {
        ClusterSimulation.run(1, 3, cluster -> {
            var scopes = List.of(ClusterScope.cluster(), THREE.consistency(Consistency.ONE));
            for (int i = 0; i < scopes.size(); i++) {
                var ref = cluster.node(0).actor("tally-" + i, TallyRef.spec().scope(scopes.get(i)));
                assertThatThrownBy(() -> ref.ask(new Tally.Token(), Duration.ofMinutes(1)))
                        .hasMessageContaining("has no fencing token")
                        .hasMessageContaining("ClusterScope.replicas(3)");
            }
        });
    }

    @Test
    void anOwnerThatIsCutOffAcknowledgesNothingWhileItsLeaseLasts() {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = tally(cluster, 0, nameOn(cluster, 0));
            ref.ask(new Tally.Add(1));
            cluster.isolate(0);

            assertThatThrownBy(() -> ref.ask(new Tally.Add(2), TIMEOUT)).isInstanceOf(AskException.class);
        });
    }

    @Test
    void consistencyAllNeedsEveryReplica() {
        ClusterSimulation.run(1, 3, cluster -> {
            var scope = THREE.consistency(Consistency.ALL);
            var ref = cluster.node(0).actor("tally", TallyRef.spec().scope(scope));
            ref.ask(new Tally.Add(1));
            cluster.kill(1);
            assertThatThrownBy(() -> ref.ask(new Tally.Add(2), TIMEOUT)).isInstanceOf(QuorumUnavailableException.class);
        });
    }

    @Test
    void argumentsAndAStateThatAreTogetherLargerThanAMessageAreKept() {
        ClusterSimulation.run(1, 3, cluster -> {
            // Frames keep their order, as on a socket. Reordering all fragments of megabytes would outlast the
            // timeouts.
            cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1));
            var large = "x".repeat(2_500_000);
            var spec = TomeRef.spec(large).scope(THREE);
            for (int i = 0; i < 4; i++) {
                cluster.node(i % 3).actor("tome", spec).ask(new Tome.Write(i + large), TIMEOUT);
            }
            assertThat(cluster.node(0).actor("tome", spec).ask(new Tome.Length()))
                    .isEqualTo(2 * large.length() + 1);
        });
    }

    @Test
    void anAskFailsIfTooFewNodesExistForAQuorum() {
        ClusterSimulation.run(1, 1, cluster -> {
            var ref = tally(cluster, 0, "tally");
            assertThatThrownBy(() -> ref.ask(new Tally.Add(1), TIMEOUT)).isInstanceOf(QuorumUnavailableException.class);
        });
    }

    @Test
    void theNextMessageReactivatesAStoppedActor() {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = tally(cluster, 0, "tally");
            ref.ask(new Tally.Add(7));
            ref.send(new Tally.Stop());
            eventuallyAnswered(
                    cluster, () -> assertThat(ref.ask(new Tally.All())).isEqualTo(List.of(7L)));
        });
    }

    @Test
    void aDeletedActorIsGoneUntilItIsRespawned() {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = tally(cluster, 0, "tally");
            ref.ask(new Tally.Add(7));
            ref.ask(new Tally.Delete());
            eventually(
                    cluster,
                    () -> assertThatThrownBy(() -> ref.ask(new Tally.All())).isInstanceOf(ActorStoppedException.class));
            var anew = tally(cluster, 1, "tally");
            assertThat(anew.ask(new Tally.All())).isEmpty();
            anew.ask(new Tally.Add(8));
            assertThat(ref.ask(new Tally.All())).containsExactly(8L);
        });
    }

    @Test
    void anActorThatNeverChangedCanBeDeleted() {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = tally(cluster, 0, "tally");
            ref.ask(new Tally.Delete());
            eventually(
                    cluster,
                    () -> assertThatThrownBy(() -> ref.ask(new Tally.All())).isInstanceOf(ActorStoppedException.class));
        });
    }

    @Test
    void aGracefulLeaveLosesNoStateAndFailsNoAsk() {
        ClusterSimulation.run(1, 3, cluster -> {
            var refs = new ArrayList<TallyRef>();
            for (int i = 0; i < 100; i++) {
                refs.add(tally(cluster, 0, "tally-" + i));
            }
            refs.forEach(each -> each.ask(new Tally.Add(1)));
            var left = cluster.leaveAsync(2);
            long asked = 1;
            while (!left.isDone()) {
                asked++;
                for (var each : refs) {
                    each.ask(new Tally.Add(asked), TIMEOUT);
                }
            }
            cluster.await(left);
            var expected = LongStream.rangeClosed(1, asked).boxed().toList();
            refs.forEach(each -> assertThat(each.ask(new Tally.All(), TIMEOUT)).isEqualTo(expected));
            assertThat(asked).isGreaterThan(1);
        });
    }
}
