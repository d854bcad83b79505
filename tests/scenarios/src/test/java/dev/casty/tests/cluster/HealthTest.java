package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

/** Readiness and liveness, as a health probe sees them. */
class HealthTest {
    @Test
    void aSystemIsReadyUntilItIsClosed() {
        var system = ActorSystem.create();
        assertThat(system.health().ready()).isTrue();
        system.close();
        assertThat(system.health().ready()).isFalse();
        assertThat(system.health().live()).isFalse();
        assertThat(system.health().reasons()).singleElement().asString().contains("'casty' is closed");
    }

    @Test
    void anHttpProbeReportsReadiness() throws IOException, InterruptedException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var system = ActorSystem.create();
        Probe.serve(system, server);
        server.start();
        var ready = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/ready");
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(ready).build();
            assertThat(client.send(request, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
            system.close();
            var response = client.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("is closed");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aNodeWithoutAQuorumOfFoundersIsLiveButNotReady() {
        ClusterSimulation.run(1, 3, cluster -> {
            nodes(cluster).forEach(each -> awaitReady(cluster, each.nodeId()));

            cluster.isolate(0);
            var cutOff = cluster.node(0);
            var other = cluster.node(1).nodeId();
            eventually(
                    cluster,
                    () -> assertThat(cutOff.health().reasons())
                            .singleElement()
                            .asString()
                            .contains("no majority of the founders", "Unreachable: ", other + " ("));
            assertThat(cutOff.health().live()).isTrue();
            awaitReady(cluster, other);

            cluster.heal();
            awaitReady(cluster, cutOff.nodeId());
        });
    }

    /** Kubernetes starts the second pod when the first one is ready. */
    @Test
    void theFirstNodeIsReadyBeforeTheFoundersHaveMet() {
        var config = ClusterConfig.local().port(0).founders("127.0.0.1:1,127.0.0.1:2,127.0.0.1:3");
        try (var first = ClusterSystem.start(config.build())) {
            assertThat(first.health().reasons()).isEmpty();
        }
    }

    private static void awaitReady(ClusterSimulation cluster, String id) {
        var node = nodes(cluster).stream()
                .filter(each -> each.nodeId().equals(id))
                .findFirst()
                .orElseThrow();
        eventually(cluster, () -> assertThat(node.health().ready()).isTrue());
    }
}
