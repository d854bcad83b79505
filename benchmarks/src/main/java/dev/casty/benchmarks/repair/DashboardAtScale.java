package dev.casty.benchmarks.repair;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.dashboard.Dashboard;
import dev.casty.inspect.RepairAction;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Measures the dashboard's views over HTTP, and the latency of activations, on two nodes that share PostgreSQL. It does
 * so while the effects are indexed, afterward, after one node has left, and during a bulk resend. The arguments are the
 * number of passivated actors, and how many of them have a dead letter.
 */
final class DashboardAtScale {
    private static final List<String> VIEWS = List.of(
            "overview",
            "nodes",
            "cluster",
            "actors",
            "handlers",
            "events",
            "flow",
            "repairs",
            "effects",
            "effects?text=outlet-777",
            "search?text=",
            "search?text=outlet-777",
            "search?text=nothing",
            "actor?path=shared:/outlet-0",
            "state?path=shared:/outlet-1",
            "history?path=shared:/outlet-1");

    private final HttpClient http = HttpClient.newHttpClient();
    private final String url;
    private final int actors;
    private final int letters;

    private DashboardAtScale(String url, int actors, int letters) {
        this.url = url;
        this.actors = actors;
        this.letters = letters;
    }

    public static void main(String[] arguments) throws Exception {
        try (var server = PostgresServer.start()) {
            var run =
                    new DashboardAtScale(server.url(), Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
            run.fill();
            run.measure();
        }
    }

    private ClusterSystem start() throws InterruptedException {
        var node = ClusterSystem.start(ClusterConfig.local()
                .port(0)
                .journal(PostgresJournal.at(url))
                .lease(Duration.ofSeconds(15))
                .suspicionMultiplier(50)
                .askTimeout(Duration.ofMinutes(1))
                .build());
        while (!node.health().ready()) {
            Thread.sleep(100);
        }
        return node;
    }

    private void fill() throws InterruptedException, SQLException {
        String sequence;
        try (var node = start()) {
            sequence = StoredShops.createOriginals(node);
        }
        StoredShops.copy(url, 1, 2, letters + 1, sequence);
        StoredShops.copy(url, 0, letters + 1, actors, sequence);
    }

    private void measure() throws Exception {
        try (var node = start();
                var dashboard = Dashboard.builder().bind("localhost", 0).start(node)) {
            var operations = node.inspector().operations();
            BooleanSupplier isIndexed = () -> {
                var page = operations.effects(StoredShops.DEAD, "", 1).join();
                return page.gaps().isEmpty() && page.found() == letters;
            };
            var other = start();
            try (other) {
                phase("indexing", node, dashboard, isIndexed);
                var rounds = new AtomicInteger();
                phase("indexed", node, dashboard, () -> rounds.incrementAndGet() == 3);
            }
            phase("takeover", node, dashboard, isIndexed);
            BookkeeperRef.of(node).ask(new Bookkeeper.Open());
            var resend = operations.repair(RepairAction.RESEND, StoredShops.DEAD);
            IntSupplier handled = () -> BookkeeperRef.of(node).ask(new Bookkeeper.Count());
            phase(
                    "resending",
                    node,
                    dashboard,
                    () -> resend.isDone() && handled.getAsInt() >= resend.join().repaired());
            System.out.println(resend.join() + ", handled " + handled.getAsInt());
        }
    }

    /** Alternates between views and writes to passivated actors until the phase is over. */
    private void phase(String name, ClusterSystem node, Dashboard dashboard, BooleanSupplier isOver) throws Exception {
        var millis = new TreeMap<String, List<Long>>();
        long start = System.nanoTime();
        do {
            for (var view : VIEWS) {
                ShopRef.of(node, 0).ask(new Shop.Changes());
                var request = HttpRequest.newBuilder(dashboard.address().resolve("api/" + view))
                        .build();
                long sent = System.nanoTime();
                int status = http.send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                add(millis, view + " " + status, sent);
                Thread.sleep(300);
                var shop = ShopRef.of(node, ThreadLocalRandom.current().nextInt(letters + 1, actors));
                sent = System.nanoTime();
                shop.ask(new Shop.Remind());
                add(millis, "(activation and write)", sent);
            }
        } while (!isOver.getAsBoolean());
        System.out.printf(
                "%s: %d s, live heap %d MB, load average %.1f%n",
                name,
                RepairAtScale.millisSince(start) / 1_000,
                RepairAtScale.heapMegabytes(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        millis.values().forEach(Collections::sort);
        millis.forEach((what, all) -> System.out.printf(
                "  %-36s %4d times, median %4d ms, max %4d ms%n",
                what, all.size(), all.get(all.size() / 2), all.getLast()));
    }

    private static void add(Map<String, List<Long>> millis, String what, long startNanos) {
        millis.computeIfAbsent(what, _ -> new ArrayList<>()).add(RepairAtScale.millisSince(startNanos));
    }
}
