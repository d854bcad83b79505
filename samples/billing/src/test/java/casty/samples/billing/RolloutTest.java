package casty.samples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Takes three processes through a canary, a rollback, a rollout, a bulk migration, a rebuild and an erasure, under load. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class RolloutTest {
    private static final int CUSTOMERS = 200;
    /** The others stay idle, and are left for the bulk migration. */
    private static final int ACTIVE = 60;

    private static final int PRICE = 999;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @AutoClose
    private final PostgresServer database = PostgresServer.start();

    private final JdbcClient db = JdbcClient.create(new DriverManagerDataSource(database.url()));
    private final AtomicLong invoices = new AtomicLong(CUSTOMERS);
    private List<Node> nodes;
    private volatile boolean isLoaded = true;

    @Test
    void noChangeIsLostAndTheReportEqualsTheInvoices(@TempDir Path folder) throws Exception {
        var releases = Releases.compile(folder);
        try (var first = new Node(1, database.url());
                var second = new Node(2, database.url());
                var third = new Node(3, database.url())) {
            nodes = List.of(first, second, third);
            rollOut(releases.first());
            IntStream.range(0, CUSTOMERS)
                    .forEach(each -> request(
                            "PUT",
                            "/customers/" + each,
                            "{\"email\": \"customer" + each + "@example.org\", \"cents\": " + PRICE + "}"));
            var load = CompletableFuture.runAsync(this::invoiceRepeatedly, Thread::startVirtualThread);

            deploy(first, releases.canary());
            deploy(first, releases.first());
            rollOut(releases.canary());
            assertThat(repair("check-migration", "type", "Subscription")).isEqualTo("states found: 200 in version 1");
            rollOut(releases.last());
            repair("migrate", "type", "Subscription");
            assertThat(repair("check-migration", "type", "Subscription")).isEqualTo("states found: 200 in version 2");
            repair("rebuild", "projection", "revenue");
            isLoaded = false;
            load.join();

            var report = request("GET", "/revenue", "");
            long cents = invoices.get() * PRICE;
            assertThat(report.findValues("cents").stream()
                            .mapToLong(JsonNode::asLong)
                            .sum())
                    .isEqualTo(cents);
            assertThat(count("SELECT sum(invoiced) FROM casty_view_subscription"))
                    .isEqualTo(cents);
            await().atMost(TIMEOUT).until(() -> count("SELECT sum(owed) FROM casty_view_subscription") == 0);

            assertThat(rowsWith("customer7@")).isPositive();
            request("DELETE", "/customers/7", "");
            assertThat(rowsWith("customer7@")).isZero();
            repair("rebuild", "projection", "revenue");
            assertThat(request("GET", "/revenue", "")).isEqualTo(report);
            nodes.forEach(each -> assertThat(each.log).content().doesNotContain("can't be read", "can't start"));
            System.out.println(invoices + " invoices for " + cents + " cents");
        } finally {
            isLoaded = false;
        }
    }

    private void rollOut(String release) throws IOException {
        for (var node : nodes) {
            deploy(node, release);
        }
    }

    /** Lets the release serve some of the load, once that has started. */
    private void deploy(Node node, String release) throws IOException {
        node.deploy(release);
        long before = invoices.get();
        await().atMost(TIMEOUT).until(() -> before == CUSTOMERS || invoices.get() > before + ACTIVE);
    }

    private void invoiceRepeatedly() {
        for (int next = 0; isLoaded; next++) {
            request("POST", "/customers/" + next % ACTIVE + "/invoices", "");
            invoices.incrementAndGet();
        }
    }

    /** Repeats a request on any node until its outcome is known. */
    private JsonNode request(String method, String path, String json) {
        var key = UUID.randomUUID().toString();
        var response = await().atMost(TIMEOUT)
                .pollDelay(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(
                        () -> nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()))
                                .send(method, path, key, json),
                        each -> each.statusCode() < 502);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonMapper().readTree(response.body());
    }

    /** Runs an operator's job to its end, and returns its note. */
    private String repair(String action, String parameter, String value) throws Exception {
        var node = nodes.getFirst();
        var body = "{\"action\": \"%s\", \"%s\": \"%s\", \"confirm\": true}".formatted(action, parameter, value);
        var id = new JsonMapper()
                .readTree(node.send("POST", "/casty/api/repair", "", body).body())
                .get("job")
                .asString();
        var job = await().atMost(TIMEOUT)
                .until(
                        () -> new JsonMapper()
                                .readTree(node.send("GET", "/casty/api/repairs?job=" + id, "", "")
                                        .body()),
                        each -> !each.get("state").asString().equals("running"));
        assertThat(job.get("state").asString()).as(job.toString()).isEqualTo("completed");
        return job.get("note").asString();
    }

    private long rowsWith(String text) {
        return db.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'").query(String.class).list().stream()
                .mapToLong(table -> count("SELECT count(*) FROM " + table + " t WHERE t::text ~ ('" + text
                        + "|' || encode('" + text + "', 'hex'))"))
                .sum();
    }

    private long count(String sql) {
        return db.sql(sql).query(Long.class).single();
    }
}
