package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Actors of which one always runs. */
class SingletonTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final ClusterScope ALWAYS = ClusterScope.singleton();

    @BeforeEach
    void forget() {
        Beacon.SIGNS.clear();
    }

    private static BeaconRef beacon(DevelopmentCluster cluster, int node) {
        return beacon(cluster.node(node));
    }

    private static BeaconRef beacon(ClusterSystem node) {
        return node.actor("beacon", BeaconRef.spec("beacon").scope(ALWAYS));
    }

    /** Those of this cluster: a node that another test has killed may still give a last one. */
    private static List<Beacon.Sign> signs(DevelopmentCluster cluster) {
        var nodes = cluster.nodes().stream().map(ClusterSystem::nodeId).toList();
        return Beacon.SIGNS.stream().filter(each -> nodes.contains(each.node())).toList();
    }

    private static List<Beacon.Sign> simulatedSigns() {
        return Beacon.SIGNS.stream()
                .filter(each -> each.node().startsWith("node-"))
                .toList();
    }

    /** On which node it gives signs, after those that were given so far. */
    private static int awaitSign(DevelopmentCluster cluster) {
        int before = signs(cluster).size();
        Awaitility.await().atMost(PATIENT).until(() -> signs(cluster).size() > before);
        var node = signs(cluster).get(before).node();
        return IntStream.range(0, cluster.size())
                .filter(each -> cluster.node(each).nodeId().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static void assertOneAfterTheOther(DevelopmentCluster cluster) {
        assertThat(signs(cluster).stream().map(Beacon.Sign::token)).isSorted();
    }

    @Test
    void itBeginsByItselfAndThereIsOne() {
        try (var cluster = PatientCluster.start(3)) {
            for (int node = 0; node < 3; node++) {
                beacon(cluster, node);
            }
            int home = awaitSign(cluster);
            for (int node = 0; node < 3; node++) {
                assertThat(beacon(cluster, node).ask(new Beacon.Where()))
                        .isEqualTo(cluster.node(home).nodeId());
            }
            assertThat(signs(cluster).stream().map(Beacon.Sign::node))
                    .containsOnly(cluster.node(home).nodeId());
        }
    }

    @Test
    void whenItsNodeIsKilledItBeginsOnAnotherOneByItself() {
        try (var cluster = DevelopmentCluster.start(3)) {
            beacon(cluster, 0);
            int first = awaitSign(cluster);
            cluster.kill(first);
            long killed = System.nanoTime();
            Awaitility.await().atMost(PATIENT).until(() -> awaitSign(cluster) != first);
            System.out.println("first sign after " + (System.nanoTime() - killed) / 1_000_000 + " ms");
            assertOneAfterTheOther(cluster);
        }
    }

    @Test
    @Slow
    void whenItsNodeLeavesItBeginsOnAnotherOneByItself() {
        try (var cluster = DevelopmentCluster.start(3)) {
            beacon(cluster, 0);
            int first = awaitSign(cluster);
            cluster.node(first).close();
            assertThat(awaitSign(cluster)).isNotEqualTo(first);
            assertOneAfterTheOther(cluster);
        }
    }

    @Test
    @Slow
    void inAMinorityItEndsAndElsewhereItBegins() {
        try (var cluster = DevelopmentCluster.start(3)) {
            beacon(cluster, 0);
            int first = awaitSign(cluster);
            var cutOff = beacon(cluster, first);
            cluster.isolate(first);
            Awaitility.await().atMost(PATIENT).until(() -> awaitSign(cluster) != first);
            assertThatThrownBy(() -> cutOff.ask(new Beacon.Where(), PATIENT))
                    .isInstanceOf(QuorumUnavailableException.class);
            cluster.heal();
            Awaitility.await()
                    .atMost(PATIENT)
                    .ignoreExceptions()
                    .until(() -> !cutOff.ask(new Beacon.Where())
                            .equals(cluster.node(first).nodeId()));
            assertOneAfterTheOther(cluster);
        }
    }

    @Test
    @Slow
    void aDurableOneGoesOnWithItsState() {
        try (var cluster = DevelopmentCluster.start(3)) {
            var spec = SleeperRef.spec().scope(ALWAYS);
            var refs = cluster.nodes().stream()
                    .map(each -> each.actor("sleeper", spec))
                    .toList();
            refs.getFirst().ask(new Sleeper.Note(0, 0));
            cluster.kill(2);
            Awaitility.await()
                    .atMost(PATIENT)
                    .ignoreExceptions()
                    .until(() -> refs.getFirst().ask(new Sleeper.Look()).notes() == 1);
        }
    }

    @Test
    void oneThatHasStoppedBeginsAgain() {
        try (var cluster = DevelopmentCluster.start(3)) {
            var ref = beacon(cluster, 0);
            awaitSign(cluster);
            ref.ask(new Beacon.Stop());
            Awaitility.await().atMost(PATIENT).ignoreExceptions().until(() -> ref.ask(new Beacon.Count()) > 0);
        }
    }

    @Test
    void oneThatIsDeletedIsGoneUntilItIsSpawnedAnew() {
        try (var cluster = DevelopmentCluster.start(3)) {
            var ref = beacon(cluster, 0);
            ref.ask(new Beacon.Delete());
            Awaitility.await()
                    .atMost(PATIENT)
                    .untilAsserted(() -> assertThatThrownBy(() -> ref.ask(new Beacon.Where()))
                            .isInstanceOf(ActorStoppedException.class));
            beacon(cluster, 1);
            awaitSign(cluster);
        }
    }

    @Test
    void nodesThatJoinDoNotInterruptIt() {
        simulate(cluster -> {
            var ref = beacon(cluster.node(0));
            for (int node = 3; node < 6; node++) {
                cluster.join();
                cluster.advance(PATIENT);
            }
            assertThat(ref.ask(new Beacon.Count())).isEqualTo(simulatedSigns().size());
        });
    }

    @Test
    void spawnedWhereNobodyCanAgreeItBeginsWhenTheyCan() {
        simulate(cluster -> {
            cluster.isolate(0);
            beacon(cluster.node(0));
            cluster.advance(PATIENT.multipliedBy(3));
            assertThat(simulatedSigns()).isEmpty();
            cluster.heal();
            cluster.advance(PATIENT);
            assertThat(simulatedSigns()).isNotEmpty();
        });
    }

    @Test
    void aNodeThatHasStoodStillAnswersNothingForIt() {
        simulate(cluster -> {
            var where = beacon(cluster.node(0)).ask(new Beacon.Where());
            int first = IntStream.range(0, 3)
                    .filter(each -> cluster.node(each).nodeId().equals(where))
                    .findFirst()
                    .orElseThrow();
            var ref = beacon(cluster.node(first));
            ref.ask(new Beacon.Where());
            cluster.pause(first, true);
            cluster.advance(PATIENT);
            var answer = ref.askAsync(new Beacon.Where(), PATIENT);
            cluster.advance(Duration.ofSeconds(1));
            assertThat(answer).isNotDone();
            cluster.pause(first, false);
            cluster.advance(PATIENT);
            assertThat(answer).isCompletedWithValueMatching(now -> !now.equals(where));
        });
    }

    private static void simulate(Consumer<ClusterSimulation> test) {
        ClusterSimulation.run(1, 3, test);
    }

    @Test
    void whatWouldMakeTwoOrNoneOfItIsRefused() {
        for (Runnable each : List.<Runnable>of(
                () -> ALWAYS.consistency(Consistency.ONE),
                () -> ALWAYS.passivateAfter(Duration.ofMinutes(1)),
                ALWAYS::onThisNode)) {
            assertThatThrownBy(each::run).isInstanceOf(IllegalStateException.class);
        }
    }
}
