package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sends and asks to other nodes that are pending when the local node shuts down. */
class NodeShutdownTest {
    private static final int MEBIBYTE = 1024 * 1024;

    /** Returns node 0's ref to an actor that runs on node 1. */
    private static LedgerRef elsewhere(ClusterSimulation cluster) {
        return IntStream.range(0, 100)
                .mapToObj(i -> ledger(cluster, "ledger-" + i))
                .filter(each ->
                        each.ask(new Ledger.Where()).equals(cluster.node(1).nodeId()))
                .findFirst()
                .orElseThrow();
    }

    private static LedgerRef ledger(ClusterSimulation cluster, String name) {
        return cluster.node(0).actor(name, LedgerRef.spec(name).scope(ClusterScope.cluster()));
    }

    private static Throwable failureOf(CompletableFuture<?> ask) {
        assertThat(ask).isDone();
        return ask.exceptionNow();
    }

    @Test
    void aSenderBlockedByRemoteBackpressureDoesNotDelayShutdown() {
        ClusterSimulation.run(1, 2, cluster -> {
            var there = elsewhere(cluster);
            PourerRef pourer = cluster.node(0).actor(PourerRef.spec());
            cluster.isolate(1);
            var poured = pourer.askAsync(new Pourer.Pour(there, 20, MEBIBYTE));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(poured).isNotDone();

            var before = cluster.now();
            cluster.kill(0);

            assertThat(cluster.now().minus(before)).isLessThan(Duration.ofSeconds(1));
        });
    }

    @Test
    void pendingAsksFail() {
        ClusterSimulation.run(1, 2, cluster -> {
            var there = elsewhere(cluster);
            cluster.isolate(1);
            var asked = there.askAsync(new Ledger.Where(), Duration.ofHours(1));
            cluster.kill(0);
            var askedLater = there.askAsync(new Ledger.Where(), Duration.ofHours(1));
            cluster.advance(Duration.ofSeconds(1));

            assertThat(failureOf(asked))
                    .isInstanceOf(NodeUnreachableException.class)
                    .hasMessageContaining("was closed in the meantime");
            assertThat(failureOf(askedLater))
                    .isInstanceOf(ActorStoppedException.class)
                    .hasMessageContaining("is closed");
        });
    }

    /** Uses a dedicated loopback address, so that no other process takes the port in between. */
    @Test
    void thePortCanBeReusedImmediately() {
        int port = 0;
        for (int i = 0; i < 20; i++) {
            try (var node = ClusterSystem.start(
                    ClusterConfig.local().bindHost("127.0.0.77").port(port).build())) {
                port = node.address().port();
            }
        }
    }
}
