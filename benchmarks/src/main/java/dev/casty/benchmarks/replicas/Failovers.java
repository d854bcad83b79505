package dev.casty.benchmarks.replicas;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;

/** Measures failover time by repeating each kind of {@link NodeFailure} in dedicated clusters. */
final class Failovers {
    private static final double NANOS_PER_SECOND = 1e9;

    private final int trials;
    private final Map<NodeFailure, List<Duration>> times = new EnumMap<>(NodeFailure.class);
    private int failures;

    /** Creates a benchmark that measures {@code trials} failovers of each kind. */
    Failovers(int trials) {
        this.trials = trials;
        for (var loss : NodeFailure.values()) {
            times.put(loss, new ArrayList<>());
        }
    }

    /** Runs all clusters concurrently, because they spend most of their time waiting. */
    void measure() throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (var loss : NodeFailure.values()) {
            for (int cluster = 0; cluster < loss.clusters(); cluster++) {
                threads.add(Thread.ofPlatform().start(() -> runFailovers(loss)));
            }
        }
        for (var each : threads) {
            each.join();
        }
    }

    /** Returns the number of clusters whose measurement failed. */
    int failures() {
        return failures;
    }

    private void runFailovers(NodeFailure loss) {
        try {
            var folder = Files.createTempDirectory("casty-failover");
            try (var trio = new Trio(loss, folder)) {
                while (count(loss) < trials) {
                    add(loss, trio.failOver());
                }
            } finally {
                PathUtils.deleteDirectory(folder);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            fail(loss, e);
        }
    }

    private List<Duration> of(NodeFailure loss) {
        var found = times.get(loss);
        if (found == null) {
            throw new IllegalStateException(loss + " was not prepared");
        }
        return found;
    }

    private synchronized int count(NodeFailure loss) {
        return of(loss).size();
    }

    private synchronized void add(NodeFailure loss, Duration elapsed) {
        of(loss).add(elapsed);
        System.out.println("failover: " + loss.title() + ": " + seconds(elapsed) + " s");
    }

    private synchronized void fail(NodeFailure loss, Exception cause) {
        System.out.println("failover: " + loss.title() + ": " + cause);
        failures++;
    }

    String markdown() {
        var table = new Table(List.of("the actor's node is", "p99 at most", "p50", "p99", "max", "trials"));
        for (var loss : NodeFailure.values()) {
            var sorted = of(loss).stream().sorted().toList();
            table.row(List.of(
                    loss.title(),
                    seconds(loss.maxP99()),
                    percentile(sorted, 0.5),
                    percentile(sorted, 0.99),
                    percentile(sorted, 1),
                    Integer.toString(sorted.size())));
        }
        return """
            ## Failover

            Three processes with file journals run an actor with three replicas. The figures are the seconds from the failure
            of the actor's node until another node's change is acknowledged. A silent node is suspended with SIGSTOP, so it
            neither responds nor refuses connections.

            %s\
            """.formatted(table);
    }

    /** Formats the nearest-rank percentile of the sorted times. */
    private static String percentile(List<Duration> sorted, double quantile) {
        return sorted.isEmpty() ? "" : seconds(sorted.get((int) Math.ceil(quantile * sorted.size()) - 1));
    }

    private static String seconds(Duration time) {
        return NumberFormats.digits(time.toNanos() / NANOS_PER_SECOND);
    }
}
