package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the dashboard shows schedules, pools, subscriptions and roles. */
@Slow
class WorkViewsTest {
    private static Workshop workshop;
    private static Dashboard dashboard;
    private static DevelopmentCluster cluster;
    private static ClusterSystem client;
    private static Dashboard ofHost;
    private static Dashboard ofClient;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        workshop = new Workshop(folder);
        dashboard = Dashboard.builder().bind("localhost", 0).start(workshop.system);
        cluster = DevelopmentCluster.start(
                1,
                each -> ClusterTest.GENEROUS_TIMEOUTS
                        .apply(each)
                        .roles("main", "gpu")
                        .zone("east"));
        client = ClusterSystem.start(ClusterTest.GENEROUS_TIMEOUTS
                .apply(ClusterConfig.local())
                .port(0)
                .seeds(cluster.node(0).address())
                .client()
                .build());
        ofHost = Dashboard.builder().bind("localhost", 0).start(cluster.node(0));
        ofClient = Dashboard.builder().bind("localhost", 0).start(client);
    }

    @AfterAll
    static void close() throws IOException {
        ofClient.close();
        ofHost.close();
        client.close();
        cluster.close();
        dashboard.close();
        workshop.close();
    }

    private static Object field(Dashboard from, String view, String name) throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(from.address().resolve("/api/" + view));
            var response = http.send(request.build(), BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return Responses.object(response.body()).get(name);
        }
    }

    @Test
    void theOverviewHasTheLastAndNextTimeOfASchedule() {
        await().atMost(Workshop.TIMEOUT).untilAsserted(() -> {
            var status = workshop.system.inspector().schedules().getFirst();
            var expected = Map.<String, Object>of(
                    "name",
                    "cleanup",
                    "cron",
                    "30 2 * * * in Europe/Berlin",
                    "last",
                    status.last().orElseThrow().toEpochMilli(),
                    "next",
                    status.cron().next(status.last().orElseThrow()).toEpochMilli(),
                    "running",
                    false);

            assertThat(field(dashboard, "overview", "schedules")).isEqualTo(List.of(expected));
        });
    }

    @Test
    void theOverviewHasTheBusyWorkersAndQueuedJobsOfAPool() throws IOException, InterruptedException {
        assertThat(field(dashboard, "overview", "pools"))
                .isEqualTo(List.of(Map.of("name", "printers", "size", 2L, "busy", 2L, "queued", 3L)));
    }

    @Test
    void aSubscriptionIsListedWithTheTimers() {
        await().atMost(Workshop.TIMEOUT)
                .untilAsserted(() -> assertThat(field(dashboard, "actor?path=/display", "timers"))
                        .asInstanceOf(LIST)
                        .singleElement()
                        .asString()
                        .contains("subscription to /gauge"));
    }

    @Test
    void theOverviewOfANodeHasItsRoles() throws IOException, InterruptedException {
        assertThat(field(ofClient, "overview?node=" + cluster.node(0).address(), "roles"))
                .isEqualTo(List.of("gpu", "main"));
        assertThat(field(ofClient, "overview", "roles")).isEqualTo(List.of());
        assertThat(field(dashboard, "overview", "roles")).isNull();
    }

    @Test
    void theOverviewOfANodeHasItsZone() throws IOException, InterruptedException {
        assertThat(field(ofHost, "overview", "zone")).isEqualTo("east");
        assertThat(field(ofClient, "overview", "zone")).isNull();
    }

    @Nested
    class InABrowser {
        @RegisterExtension
        static final PageDriver PAGE = new PageDriver();

        @Test
        void theOverviewShowsSchedulesAndPools() throws IOException {
            PAGE.visit(dashboard, "overview");
            PAGE.awaitText("cleanup", "30 2 * * * in Europe/Berlin", "printers", "2 of 2");
            PAGE.browser().evaluate("scrollTo(0, document.body.scrollHeight)");
            PAGE.screenshot("schedules-and-pools");
        }

        @Test
        void aSubscriptionHasNoDueTime() throws IOException {
            PAGE.visit(dashboard, "actor?path=/display");
            PAGE.awaitText("subscription to /gauge");
            assertThat(PAGE.browser().text()).doesNotContainPattern("subscription to \\S+ in ");
            PAGE.screenshot("subscription");
        }

        @Test
        void theClusterPageShowsRolesAndClients() throws IOException {
            PAGE.visit(ofClient, "cluster");
            PAGE.awaitText("gpu", "main", "client", "zone east");
            PAGE.screenshot("roles");
        }
    }
}
