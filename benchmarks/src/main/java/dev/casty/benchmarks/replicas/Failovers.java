package dev.casty.benchmarks.replicas;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.page.Figures;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Measures failover time by repeating each kind of {@link Loss} in dedicated clusters. */
final class Failovers {
    private static final double NANOS_PER_SECOND = 1e9;

    private final int trials;
    private final Map<Loss, List<Duration>> times = new EnumMap<>(Loss.class);
    private int failures;

    /** Creates a benchmark that measures {@code trials} failovers of each kind. */
    Failovers(int trials) {
        this.trials = trials;
        for (var loss : Loss.values()) {
            times.put(loss, new ArrayList<>());
        }
    }

    /** Runs all clusters concurrently, because they spend most of their time waiting. */
    void measure() throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (var loss : Loss.values()) {
            for (int cluster = 0; cluster < loss.clusters(); cluster++) {
                threads.add(Thread.ofPlatform().start(() -> lose(loss)));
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

    private void lose(Loss loss) {
        try {
            var folder = Files.createTempDirectory("casty-failover");
            try (var trio = new Trio(loss, folder)) {
                while (count(loss) < trials) {
                    add(loss, trio.lose());
                }
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            fail(loss, e);
        }
    }

    private List<Duration> of(Loss loss) {
        var found = times.get(loss);
        if (found == null) {
            throw new IllegalStateException(loss + " was not prepared");
        }
        return found;
    }

    private synchronized int count(Loss loss) {
        return of(loss).size();
    }

    private synchronized void add(Loss loss, Duration took) {
        of(loss).add(took);
        System.out.println("failover: " + loss.title() + ": " + seconds(took) + " s");
    }

    private synchronized void fail(Loss loss, Exception cause) {
        System.out.println("failover: " + loss.title() + ": " + cause);
        failures++;
    }

    String markdown() {
        var table = new Table(List.of("the actor's node is", "p99 at most", "p50", "p99", "max", "times"));
        for (var loss : Loss.values()) {
            var sorted = of(loss).stream().sorted().toList();
            table.row(List.of(
                    loss.title(),
                    seconds(loss.most()),
                    at(sorted, 0.5),
                    at(sorted, 0.99),
                    at(sorted, 1),
                    Integer.toString(sorted.size())));
        }
        return """
            ## Failover

            Three nodes, each a process with its journal in files, run an actor with three replicas. The node of the actor is lost, and another
            node begins to ask at that moment. The figures are seconds until it has an answer, and a quorum the change. A "silent" node neither
            answers nor refuses connections: its process is stopped with SIGSTOP.

            %s\
            """.formatted(table);
    }

    /** Formats the nearest-rank percentile of the sorted times. */
    private static String at(List<Duration> sorted, double share) {
        return sorted.isEmpty() ? "" : seconds(sorted.get((int) Math.ceil(share * sorted.size()) - 1));
    }

    private static String seconds(Duration time) {
        return Figures.digits(time.toNanos() / NANOS_PER_SECOND);
    }
}
