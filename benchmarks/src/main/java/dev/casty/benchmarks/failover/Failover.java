package dev.casty.benchmarks.failover;

import dev.casty.AskException;
import dev.casty.benchmarks.fork.Database;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long actors are unavailable after their process is killed under load.
 *
 * <p>Arguments: the preset ({@code local} or {@code lan}), the number of kills, and how many nodes are killed in a row
 * before they are replaced, such as {@code local 100 1}. Three nodes always remain. An optional JDBC URL replaces the
 * temporary server.
 */
final class Failover {
    private static final Duration BETWEEN_ASKS = Duration.ofMillis(50);
    private static final int ROUNDS_BEFORE = 4;

    private Failover() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, SQLException {
        var preset = arguments[0];
        int kills = Integer.parseInt(arguments[1]);
        int together = Integer.parseInt(arguments[2]);
        try (var database = Database.open(arguments.length > 3 ? arguments[3] : null)) {
            run(preset, kills, together, database.newSchema());
        }
    }

    private static void run(String preset, int kills, int together, String url)
            throws IOException, InterruptedException {
        var times = new ArrayList<Long>();
        try (var system = Node.join(preset, url);
                var visitors = new Visitors(system, 4)) {
            var nodes = new ArrayDeque<Node>();
            for (int kill = 1; kill <= kills; kill++) {
                while (nodes.size() <= 2) {
                    nodes.addAll(Node.start("failover-" + kill + "-" + nodes.size(), together, preset, url));
                }
                var actors = awaitActors(nodes, visitors);
                var victim = nodes.stream()
                        .filter(each -> actors.containsKey(each.nodeId()))
                        .findFirst()
                        .orElseThrow();
                nodes.remove(victim);
                var last = kill(victim, actors.getOrDefault(victim.nodeId(), List.of()));
                times.addAll(last);
                times.sort(null);
                System.out.printf("kill %d: %s ms. %s%n", kill, last, summary(times));
            }
            visitors.check();
            System.out.println(
                    visitors.passed() + " asks answered, and " + visitors.failures() + " failed; nothing is lost");
            nodes.forEach(Node::kill);
        }
    }

    private static String summary(List<Long> times) {
        return times.isEmpty()
                ? "no actors yet"
                : String.format(
                        "All %d actors: half within %d ms, 99 of 100 within %d ms, the last within %d ms",
                        times.size(), times.get(times.size() / 2), times.get(times.size() * 99 / 100), times.getLast());
    }

    /** Returns the responding actors by node, as soon as some of them are on the given nodes. */
    private static Map<String, List<TurnstileRef>> awaitActors(Collection<Node> nodes, Visitors visitors) {
        while (true) {
            var found = new HashMap<String, List<TurnstileRef>>();
            for (int each = 0; each < Visitors.TURNSTILES; each++) {
                var turnstile = visitors.turnstile(each);
                try {
                    found.computeIfAbsent(turnstile.ask(new Turnstile.Where()), node -> new ArrayList<>())
                            .add(turnstile);
                } catch (AskException _) {
                    // The actor is moving.
                }
            }
            if (nodes.stream().anyMatch(each -> found.containsKey(each.nodeId()))) {
                return found;
            }
        }
    }

    /**
     * Kills a node while asking its actors continuously. Returns the milliseconds until each has replied from another
     * node, except for actors that had just moved.
     */
    private static List<Long> kill(Node victim, List<TurnstileRef> turnstiles) throws InterruptedException {
        var answered = new ConcurrentHashMap<TurnstileRef, Long>();
        long killed = 0;
        for (int round = 0; answered.size() < turnstiles.size(); round++) {
            if (round == ROUNDS_BEFORE) {
                killed = System.nanoTime();
                victim.kill();
            }
            for (var each : turnstiles) {
                var _ = each.askAsync(new Turnstile.Where()).thenAccept(node -> {
                    if (!node.equals(victim.nodeId())) {
                        answered.putIfAbsent(each, System.nanoTime());
                    }
                });
            }
            Thread.sleep(BETWEEN_ASKS);
        }
        long begin = killed;
        return answered.values().stream()
                .filter(each -> begin != 0 && each - begin > 0)
                .map(each -> TimeUnit.NANOSECONDS.toMillis(each - begin))
                .toList();
    }
}
