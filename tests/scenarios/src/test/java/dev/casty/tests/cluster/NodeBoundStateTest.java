package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.depth.FreePorts;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Durable actors without replicas stay bound to the node that has their state, even across a full cluster restart. */
class NodeBoundStateTest {
    private static SafeRef safe(ClusterSystem node, String name) {
        return node.actor(name, SafeRef.spec().scope(ClusterScope.cluster()));
    }

    /** Returns the name of a safe that runs on node 2. */
    private static String onLastNode(ClusterSimulation cluster) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "safe-" + i)
                .filter(each -> safe(cluster.node(0), each)
                        .ask(new Safe.Where())
                        .equals(cluster.node(2).nodeId()))
                .findFirst()
                .orElseThrow();
    }

    private static void killAll(ClusterSimulation cluster) {
        cluster.advance(Duration.ofSeconds(1));
        IntStream.range(0, cluster.size()).forEach(cluster::kill);
        cluster.advance(Duration.ofSeconds(1));
    }

    @Test
    void anActorWaitsForTheNodeWithItsStateAfterAFullRestart() {
        ClusterSimulation.run(1, 3, cluster -> {
            var name = onLastNode(cluster);
            safe(cluster.node(0), name).ask(new Safe.Put(7));
            killAll(cluster);

            cluster.restart(0);
            assertThatThrownBy(() -> safe(cluster.node(0), name).ask(new Safe.Put(1), Duration.ofMinutes(1)))
                    .isInstanceOf(OwnerUnavailableException.class)
                    .hasMessageContaining(cluster.node(2).nodeId());
            cluster.restart(1);
            assertThatThrownBy(() -> safe(cluster.node(1), name).ask(new Safe.Put(1), Duration.ofMinutes(1)))
                    .isInstanceOf(OwnerUnavailableException.class);
            cluster.restart(2);
            assertThat(safe(cluster.node(0), name).ask(new Safe.Put(1))).isEqualTo(8);
            assertThat(safe(cluster.node(1), name).ask(new Safe.Where()))
                    .isEqualTo(cluster.node(2).nodeId());
        });
    }

    @Test
    void deletingTheStateUnbindsTheActor() {
        ClusterSimulation.run(1, 3, cluster -> {
            var name = onLastNode(cluster);
            safe(cluster.node(0), name).ask(new Safe.Put(7));
            safe(cluster.node(0), name).ask(new Safe.Clear());
            killAll(cluster);

            cluster.restart(0);
            assertThat(safe(cluster.node(0), name).ask(new Safe.Put(1))).isEqualTo(1);
        });
    }

    @Test
    void stateFollowsItsJournalToANewAddress() {
        var journal = new MemoryJournal();
        for (int start = 1; start <= 3; start++) {
            // Each start gets a different address.
            try (var node =
                    ClusterSystem.start(PatientCluster.config().journal(journal).build())) {
                assertThat(safe(node, "safe").ask(new Safe.Put(1))).isEqualTo(start);
            }
        }
    }

    private static ClusterConfig.Builder at(int port, ClusterSystem... seeds) {
        return PatientCluster.config()
                .port(port)
                .seeds(Stream.of(seeds).map(ClusterSystem::address).toArray(NodeAddress[]::new));
    }

    @Test
    void anAskReportsThatTheHostHasNoJournal() {
        try (var first = ClusterSystem.start(at(0).journal(new MemoryJournal()).build());
                var other = ClusterSystem.start(at(0, first).build())) {
            var safes = IntStream.range(0, 100)
                    .mapToObj(i -> safe(first, "safe-" + i))
                    .toList();
            // Most of these spawns are rejected before the ask is sent.
            var refused = safes.stream()
                    .map(each -> catchThrowable(() -> each.ask(new Safe.Put(1))))
                    .filter(Objects::nonNull)
                    .toList();
            assertThat(refused)
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(each)
                            .isInstanceOf(UnknownTypeException.class)
                            .hasMessageContaining("can't be created on " + other.nodeId())
                            .hasMessageContaining("ClusterConfig.lan().journal(FileJournal.at(path))"));
        }
    }

    @Test
    void anAskReportsThatTheHostRestartedWithoutItsJournal() {
        try (var first = ClusterSystem.start(at(0).journal(new MemoryJournal()).build())) {
            int port = FreePorts.reserve();
            String name;
            try (var other = ClusterSystem.start(
                    at(port, first).journal(new MemoryJournal()).build())) {
                name = IntStream.range(0, 100)
                        .mapToObj(i -> "safe-" + i)
                        .filter(each -> safe(first, each).ask(new Safe.Where()).equals(other.nodeId()))
                        .findFirst()
                        .orElseThrow();
            }
            try (var other = ClusterSystem.start(at(port, first).build())) {
                assertThatThrownBy(() -> safe(first, name).ask(new Safe.Put(1), Duration.ofMinutes(1)))
                        .isInstanceOf(UnknownTypeException.class)
                        .hasMessageContaining("can't be created on " + other.nodeId());
            }
        }
    }
}
