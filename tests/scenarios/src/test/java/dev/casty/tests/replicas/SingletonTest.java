package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cluster singletons, of which exactly one instance runs. */
class SingletonTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ClusterScope SINGLETON = ClusterScope.singleton();

    @BeforeEach
    void forget() {
        Beacon.SIGNS.clear();
    }

    private static BeaconRef beacon(ClusterSimulation cluster, int node) {
        return beacon(cluster.node(node));
    }

    private static BeaconRef beacon(ClusterSystem node) {
        return node.actor("beacon", BeaconRef.spec("beacon").scope(SINGLETON));
    }

    /** Waits for the next heartbeat and returns the node that sent it. */
    private static int awaitHeartbeat(ClusterSimulation cluster) {
        int before = Beacon.SIGNS.size();
        eventually(cluster, () -> assertThat(Beacon.SIGNS).hasSizeGreaterThan(before));
        var node = Beacon.SIGNS.get(before).node();
        return IntStream.range(0, cluster.size())
                .filter(each -> cluster.node(each).nodeId().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static void assertOneAfterTheOther() {
        assertThat(Beacon.SIGNS.stream().map(Beacon.Sign::token)).isSorted();
    }

    @Test
    void exactlyOneInstanceStartsAutomatically() {
        simulate(cluster -> {
            for (int node = 0; node < 3; node++) {
                beacon(cluster, node);
            }
            int home = awaitHeartbeat(cluster);
            for (int node = 0; node < 3; node++) {
                assertThat(beacon(cluster, node).ask(new Beacon.Where()))
                        .isEqualTo(cluster.node(home).nodeId());
            }
            assertThat(Beacon.SIGNS.stream().map(Beacon.Sign::node))
                    .containsOnly(cluster.node(home).nodeId());
        });
    }

    @Test
    void itFailsOverAutomaticallyWhenItsNodeIsKilled() {
        simulate(cluster -> {
            beacon(cluster, 0);
            int first = awaitHeartbeat(cluster);
            cluster.kill(first);
            eventually(cluster, () -> assertThat(awaitHeartbeat(cluster)).isNotEqualTo(first));
            assertOneAfterTheOther();
        });
    }

    @Test
    void itMovesAutomaticallyWhenItsNodeLeaves() {
        simulate(cluster -> {
            beacon(cluster, 0);
            int first = awaitHeartbeat(cluster);
            cluster.leave(first);
            assertThat(awaitHeartbeat(cluster)).isNotEqualTo(first);
            assertOneAfterTheOther();
        });
    }

    @Test
    void itStopsInAMinorityAndStartsInTheMajority() {
        simulate(cluster -> {
            beacon(cluster, 0);
            int first = awaitHeartbeat(cluster);
            var cutOff = beacon(cluster, first);
            cluster.isolate(first);
            eventually(cluster, () -> assertThat(awaitHeartbeat(cluster)).isNotEqualTo(first));
            assertThatThrownBy(() -> cutOff.ask(new Beacon.Where(), TIMEOUT))
                    .isInstanceOf(QuorumUnavailableException.class);
            cluster.heal();
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(cutOff.ask(new Beacon.Where()))
                            .isNotEqualTo(cluster.node(first).nodeId()));
            assertOneAfterTheOther();
        });
    }

    @Test
    void aDurableSingletonKeepsItsState() {
        simulate(cluster -> {
            var spec = SleeperRef.spec().scope(SINGLETON);
            var refs = nodes(cluster).stream()
                    .map(each -> each.actor("sleeper", spec))
                    .toList();
            refs.getFirst().ask(new Sleeper.Note(0, 0));
            cluster.kill(2);
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(refs.getFirst().ask(new Sleeper.Look()).notes())
                            .isEqualTo(1));
        });
    }

    @Test
    void aStoppedSingletonRestarts() {
        simulate(cluster -> {
            var ref = beacon(cluster, 0);
            awaitHeartbeat(cluster);
            ref.ask(new Beacon.Stop());
            eventuallyAnswered(
                    cluster, () -> assertThat(ref.ask(new Beacon.Count())).isGreaterThan(0));
        });
    }

    @Test
    void aDeletedSingletonIsGoneUntilItIsRespawned() {
        simulate(cluster -> {
            var ref = beacon(cluster, 0);
            ref.ask(new Beacon.Delete());
            eventually(
                    cluster,
                    () -> assertThatThrownBy(() -> ref.ask(new Beacon.Where()))
                            .isInstanceOf(ActorStoppedException.class));
            beacon(cluster, 1);
            awaitHeartbeat(cluster);
        });
    }

    @Test
    void nodesThatJoinDoNotInterruptIt() {
        simulate(cluster -> {
            var ref = beacon(cluster.node(0));
            for (int node = 3; node < 6; node++) {
                cluster.join();
                cluster.advance(TIMEOUT);
            }
            assertThat(ref.ask(new Beacon.Count())).isEqualTo(Beacon.SIGNS.size());
        });
    }

    @Test
    void aSingletonSpawnedWithoutAQuorumStartsOnceThereIsOne() {
        simulate(cluster -> {
            cluster.isolate(0);
            beacon(cluster.node(0));
            cluster.advance(TIMEOUT.multipliedBy(3));
            assertThat(Beacon.SIGNS).isEmpty();
            cluster.heal();
            cluster.advance(TIMEOUT);
            assertThat(Beacon.SIGNS).isNotEmpty();
        });
    }

    @Test
    void aNodeThatResumesFromAPauseDoesNotReplyForIt() {
        simulate(cluster -> {
            var where = beacon(cluster.node(0)).ask(new Beacon.Where());
            int first = IntStream.range(0, 3)
                    .filter(each -> cluster.node(each).nodeId().equals(where))
                    .findFirst()
                    .orElseThrow();
            var ref = beacon(cluster.node(first));
            ref.ask(new Beacon.Where());
            cluster.pause(first, true);
            cluster.advance(TIMEOUT);
            var answer = ref.askAsync(new Beacon.Where(), TIMEOUT);
            cluster.advance(Duration.ofSeconds(1));
            assertThat(answer).isNotDone();
            cluster.pause(first, false);
            cluster.advance(TIMEOUT);
            assertThat(answer).isCompletedWithValueMatching(now -> !now.equals(where));
        });
    }

    private static void simulate(Consumer<ClusterSimulation> test) {
        ClusterSimulation.run(1, 3, test);
    }

    @Test
    void settingsThatAllowZeroOrTwoInstancesAreRejected() {
        for (Runnable each : List.<Runnable>of(
                () -> SINGLETON.consistency(Consistency.ONE),
                () -> SINGLETON.passivateAfter(Duration.ofMinutes(1)),
                SINGLETON::onThisNode)) {
            assertThatThrownBy(each::run).isInstanceOf(IllegalStateException.class);
        }
    }
}
