package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's JSON endpoints across the nodes of a cluster. */
@Slow
class ClusterTest {
    /** Generous timeouts for a busy machine. */
    static final UnaryOperator<ClusterConfig.Builder> GENEROUS_TIMEOUTS =
            each -> each.askTimeout(Duration.ofSeconds(30))
                    .joinTimeout(Duration.ofMinutes(1))
                    .lease(Duration.ofSeconds(10))
                    .suspicionMultiplier(20);

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static String get(Dashboard from, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(from.address().resolve("/api/" + path));
        return CLIENT.send(request.build(), BodyHandlers.ofString()).body();
    }

    private static String repair(Dashboard at, String fields) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(at.address().resolve("/api/repair"))
                .headers("Content-Type", "application/json", "X-Casty-Token", Payments.TOKEN)
                .POST(HttpRequest.BodyPublishers.ofString(("{'confirm':true," + fields + "}").replace('\'', '"')));
        return CLIENT.send(request.build(), BodyHandlers.ofString()).body();
    }

    @Test
    void anyNodeShowsAllNodesAndMembershipChanges() throws IOException, InterruptedException {
        try (var cluster = DevelopmentCluster.start(3, GENEROUS_TIMEOUTS);
                var one = Dashboard.builder()
                        .bind("localhost", 0)
                        .operator("ada", Payments.TOKEN)
                        .start(cluster.node(0));
                var other = Dashboard.builder()
                        .bind("localhost", 0)
                        .operator("ada", Payments.TOKEN)
                        .start(cluster.node(1))) {
            var cart = cluster.node(1).actor("cart", CartRef.spec().scope(ClusterScope.replicas(3)));
            cart.ask(new Cart.Add("pen", 1, BigDecimal.ONE));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(get(one, "history?path=/cart")).contains("quorum-3:/cart"));
            // Enough actors for the nodes with a dashboard to own some.
            for (int i = 0; i < 20; i++) {
                cluster.node(1)
                        .actor("cart-" + i, CartRef.spec().scope(ClusterScope.replicas(3)))
                        .ask(new Cart.Add("pen", 1, BigDecimal.ONE));
            }
            cluster.node(1).actor("on-two", WorkerRef.spec());

            var second = cluster.node(1).nodeId();
            assertThat(get(one, "actors?text=on-two")).contains("\"found\":0");
            assertThat(get(one, "actors?text=on-two&node=" + second)).contains("/on-two");
            assertThat(get(other, "actors?text=on-two&node=" + second)).contains("/on-two");

            var job = repair(other, "'action':'resend','status':'dead-letter'").split("\"", -1)[3];
            assertThat(repair(one, "'action':'stop','job':'" + job + "','node':'" + second + "'"))
                    .contains(job, "resend");
            assertThat(get(one, "%2e%2e/stop?job=" + job + "&node=" + second)).startsWith("unknown view");

            var path = URLEncoder.encode("quorum-3:/cart", StandardCharsets.UTF_8);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(get(one, "history?path=" + path)).contains("pen"));

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(get(one, "cluster") + get(one, "cluster?node=" + second))
                            .contains("\"behind\":0"));

            // The third node has no dashboard, and is about to be killed.
            var third = cluster.node(2).nodeId();
            cluster.kill(2);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(get(one, "cluster")).contains(third + " has failed"));
            assertThat(get(one, "overview")).contains("the node " + third + " was declared dead");
            assertThat(get(one, "overview?node=" + third)).contains(third + " is not currently a member");
        }
    }
}
