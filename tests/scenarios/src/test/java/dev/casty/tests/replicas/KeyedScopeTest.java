package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.casty.Health;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node reports a {@code keyedScope} that differs from that of its peers or of the stored states. */
@Slow
class KeyedScopeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(15);
    private static final int NODES = 3;
    private static final int PURSES = 10;

    private static final ClusterScope THREE = ClusterScope.replicas(3);
    private static final ClusterScope TWO = ClusterScope.replicas(2);
    private static final String ADVICE = "Set keyedScope to " + THREE + " on all nodes";

    /** The setting of the nodes that start from now on. */
    private ClusterScope keyedScope = THREE;

    private void simulate(Consumer<ClusterSimulation> test) {
        SimulationInternals.run(1, NODES, false, () -> ClusterConfig.lan().keyedScope(keyedScope), test);
    }

    private static int put(ClusterSimulation cluster, int node, int purse) {
        return PurseRef.of(cluster.node(node), purse).ask(new Purse.Put(1), TIMEOUT);
    }

    private static void fill(ClusterSimulation cluster) {
        IntStream.range(0, PURSES).forEach(each -> put(cluster, 0, each));
    }

    private void restart(ClusterSimulation cluster, int node, ClusterScope scope) {
        keyedScope = scope;
        cluster.kill(node);
        cluster.restart(node);
    }

    private static List<String> texts(ClusterSimulation cluster, int node, boolean areWarnings) {
        return cluster.node(node).health().reasons().stream()
                .filter(each -> each.isWarning() == areWarnings)
                .map(Health.Reason::text)
                .filter(each -> each.contains("keyedScope"))
                .toList();
    }

    private static List<String> errors(ClusterSimulation cluster, int node) {
        return texts(cluster, node, false);
    }

    private static List<String> warnings(ClusterSimulation cluster, int node) {
        return texts(cluster, node, true);
    }

    private static void assertAllQuiet(ClusterSimulation cluster) {
        cluster.advance(SEVERAL_CHECKS);
        for (int node = 0; node < NODES; node++) {
            assertThat(cluster.node(node).health()).as("node %d", node).isEqualTo(Health.GOOD);
        }
    }

    @Test
    void aRolloutOfAnotherReplicaCountStopsAtTheFirstNode() {
        simulate(cluster -> {
            fill(cluster);

            try (var log = new CapturedLog(Level.WARN, "dev.casty.cluster.replicated.keys")) {
                restart(cluster, 2, TWO);
                assertThat(log.messages()).anyMatch(each -> each.contains(ADVICE));
            }

            assertThat(errors(cluster, 2)).singleElement().asString().contains("is " + TWO, ADVICE);
            cluster.advance(SEVERAL_CHECKS);
            assertThat(cluster.node(2).health().ready()).isFalse();
            assertThat(cluster.node(2).health().live()).isTrue();
            assertThat(cluster.node(0).health().ready()).isTrue();
            assertThat(warnings(cluster, 0))
                    .singleElement()
                    .asString()
                    .contains("[" + cluster.node(2).nodeId() + "] have the keyedScope " + TWO);
            assertThatThrownBy(() -> put(cluster, 2, 0))
                    .isInstanceOf(UnknownTypeException.class)
                    .hasMessageContaining(ADVICE)
                    .hasMessageNotContaining("migrate");

            restart(cluster, 2, THREE);
            assertAllQuiet(cluster);
            assertThat(put(cluster, 2, 0)).isEqualTo(2);
        });
    }

    @Test
    void aNewNodeLearnsOfTheStatesFromItsPeers() {
        simulate(cluster -> {
            fill(cluster);
            keyedScope = TWO;

            int added = cluster.join();

            assertThat(errors(cluster, added)).singleElement().asString().contains(ADVICE);
        });
    }

    @Test
    void theStatesAloneRevealAChangeOnAllNodes() {
        var eventual = THREE.consistency(Consistency.ONE);
        keyedScope = eventual;
        simulate(cluster -> {
            fill(cluster);
            cluster.advance(Duration.ofSeconds(1));

            IntStream.range(0, NODES).forEach(each -> restart(cluster, each, THREE));

            cluster.advance(SEVERAL_CHECKS);
            var advice = "Set keyedScope to " + eventual;
            for (int node = 0; node < NODES; node++) {
                assertThat(warnings(cluster, node)).singleElement().asString().contains(advice);
                var _ = PurseRef.of(cluster.node(node), 0);
                assertThat(errors(cluster, node)).singleElement().asString().contains(advice);
                assertThat(warnings(cluster, node)).isEmpty();
            }
        });
    }

    @Test
    void aDifferenceIsOnlyAWarningUntilThereAreStates() {
        simulate(cluster -> {
            restart(cluster, 2, TWO);
            cluster.advance(SEVERAL_CHECKS);

            assertThat(cluster.node(2).health().ready()).isTrue();
            assertThat(warnings(cluster, 2)).singleElement().asString().contains("have the keyedScope " + THREE);

            fill(cluster);
            cluster.advance(SEVERAL_CHECKS);
            assertThat(errors(cluster, 2)).singleElement().asString().contains(ADVICE);
        });
    }

    @Test
    void aFewStatesFromAMisconfiguredNodeLeaveTheOthersReady() {
        simulate(cluster -> {
            fill(cluster);
            restart(cluster, 2, TWO);
            IntStream.range(PURSES, PURSES + 3).forEach(each -> put(cluster, 2, each));
            cluster.advance(SEVERAL_CHECKS);
            assertThat(errors(cluster, 0)).isEmpty();
            assertThat(errors(cluster, 2)).hasSize(1);

            restart(cluster, 2, THREE);

            cluster.advance(SEVERAL_CHECKS);
            assertThat(IntStream.range(0, NODES))
                    .allMatch(each -> cluster.node(each).health().ready())
                    .anyMatch(each ->
                            warnings(cluster, each).toString().contains("some keyed states are stored with " + TWO));
        });
    }

    @Test
    void deletedStatesDoNotCount() {
        simulate(cluster -> {
            fill(cluster);
            IntStream.range(0, PURSES)
                    .forEach(each -> PurseRef.of(cluster.node(0), each).ask(new Purse.Discard(), TIMEOUT));
            cluster.advance(Duration.ofSeconds(1));

            IntStream.range(0, NODES).forEach(each -> restart(cluster, each, TWO));

            assertAllQuiet(cluster);
        });
    }

    @Test
    void namedActorsMayHaveAnyScopeEvenIfTheirNamesAreKeys() {
        simulate(cluster -> {
            var system = cluster.node(0);
            for (int i = 0; i < PURSES; i++) {
                system.actor("jar-" + i, JarRef.spec().scope(TWO)).ask(new Jar.Put(1), TIMEOUT);
                system.actor("scoped-purse-" + i, JarRef.spec().scope(TWO)).ask(new Jar.Put(1), TIMEOUT);
                system.actor(
                                "scoped-purse-" + (PURSES + i),
                                PurseRef.spec(PURSES + i).scope(TWO))
                        .ask(new Purse.Put(1), TIMEOUT);
            }
            assertAllQuiet(cluster);

            restart(cluster, 0, THREE);
            assertAllQuiet(cluster);
        });
    }

    @Test
    void aProgramThatSpawnsTheStoredActorsByNameIsReady() {
        simulate(cluster -> {
            fill(cluster);
            IntStream.range(0, NODES).forEach(each -> restart(cluster, each, TWO));
            cluster.advance(SEVERAL_CHECKS);

            for (int node = 0; node < NODES; node++) {
                assertThat(cluster.node(node).health().ready()).isTrue();
                var purse = cluster.node(node)
                        .actor("scoped-purse-0", PurseRef.spec(0).scope(THREE));
                assertThat(purse.ask(new Purse.Put(1), TIMEOUT)).isEqualTo(2 + node);
            }

            assertAllQuiet(cluster);
        });
    }
}
