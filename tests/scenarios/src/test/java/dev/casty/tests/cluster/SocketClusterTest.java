package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Smoke tests of a {@link DevelopmentCluster}, whose nodes use real threads, clocks and sockets. */
@Slow
class SocketClusterTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static LedgerRef ledger(ClusterSystem node, String name) {
        return node.actor(name, LedgerRef.spec(name).scope(ClusterScope.cluster()));
    }

    /** Returns node 0's ref of a ledger that runs on node 1. */
    private static LedgerRef remoteLedger(DevelopmentCluster cluster) {
        return IntStream.range(0, 1000)
                .mapToObj(i -> ledger(cluster.node(0), "ledger-" + i))
                .filter(each ->
                        each.ask(new Ledger.Where()).equals(cluster.node(1).nodeId()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aClusterWithDefaultSettingsHostsActorsWithoutAScope() {
        try (var cluster = DevelopmentCluster.start(1)) {
            assertThat(cluster.size()).isOne();
            var spec = LedgerRef.spec("any");
            for (var ledger : List.of(cluster.roundRobin(spec), cluster.random(spec))) {
                assertThat(ledger.ask(new Ledger.Where(), TIMEOUT))
                        .isEqualTo(cluster.node(0).nodeId());
            }
        }
    }

    @Test
    void concurrentSpawnsOnAllNodesCreateOneActor() {
        try (var cluster = PatientCluster.start(3)) {
            var hosts = cluster.nodes().parallelStream()
                    .map(node -> ledger(node, "one").ask(new Ledger.Where()))
                    .distinct()
                    .toList();
            assertThat(hosts).hasSize(1);
        }
    }

    @Test
    void manyMessagesArriveInOrderAndALargeOneArrivesWhole() {
        try (var cluster = PatientCluster.start(2)) {
            var ledger = remoteLedger(cluster);
            var numbers = LongStream.range(0, 100_000).boxed().toList();
            numbers.forEach(each -> ledger.send(new Ledger.Note("me", each)));
            assertThat(ledger.ask(new Ledger.Notes("me"))).isEqualTo(numbers);
            assertThat(ledger.ask(new Ledger.Large(new byte[3_000_000]))).isEqualTo(3_000_000);
        }
    }

    @Test
    void aReplicatedActorKeepsItsStateWhenItsNodeIsKilled() {
        try (var cluster = PatientCluster.startForFailover(3)) {
            var victim = cluster.node(2).nodeId();
            var safe = IntStream.range(0, 1000)
                    .mapToObj(i ->
                            cluster.node(0).actor("safe-" + i, SafeRef.spec().scope(ClusterScope.replicas(3))))
                    .filter(each -> each.ask(new Safe.Where()).equals(victim))
                    .findFirst()
                    .orElseThrow();
            assertThat(safe.ask(new Safe.Put(7))).isEqualTo(7);

            cluster.kill(2);

            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(AskException.class)
                    .untilAsserted(() -> assertThat(safe.ask(new Safe.Put(0))).isEqualTo(7));
            assertThat(safe.ask(new Safe.Where())).isNotEqualTo(victim);
        }
    }

    @Test
    void nodesReconnectAfterAPartitionAndNoticeThatOneLeaves() {
        // A node that is falsely declared dead rejoins, so quick failure detection is safe here.
        try (var cluster =
                PatientCluster.start(3, config -> config.suspicionMultiplier(4).leaveTimeout(TIMEOUT))) {
            cluster.isolate(2);
            awaitMembers(cluster.node(0), 2);
            awaitMembers(cluster.node(2), 1);

            cluster.heal();
            cluster.nodes().forEach(node -> awaitMembers(node, 3));

            cluster.node(1).close();
            awaitMembers(cluster.node(0), 2);
        }
    }

    private static void awaitMembers(ClusterSystem node, int count) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(node.members()).hasSize(count));
    }
}
