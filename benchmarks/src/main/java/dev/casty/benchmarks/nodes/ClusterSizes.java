package dev.casty.benchmarks.nodes;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Prints the resource usage of development clusters of several sizes, each measured in its own JVM. */
public final class ClusterSizes {
    private static final List<String> SIZES = List.of("5", "20", "60", "100");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private ClusterSizes() {}

    /** Takes the cluster sizes as arguments. The defaults are 5, 20, 60 and 100. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var title = new ArrayList<String>();
        title.add("nodes");
        title.addAll(NodesOfOneJvm.READINGS);
        var table = new Table(title);
        for (var size : args.length == 0 ? SIZES : List.of(args)) {
            var row = new ArrayList<String>();
            row.add(size);
            for (var reading : measure(size)) {
                row.add(NumberFormats.digits(reading.value()));
            }
            table.row(row);
        }
        System.out.println(table);
    }

    private static List<Reading> measure(String size) throws IOException, InterruptedException {
        var options = List.of("-Xmx1g");
        var fork = new ForkedJvm("nodes-" + size, options, NodesOfOneJvm.class, List.of(size), TIMEOUT);
        return switch (fork.run()) {
            case Outcome.Measured measured -> measured.readings();
            case Outcome.Failed failed -> throw new IllegalStateException(size + " nodes: " + failed.reason());
        };
    }
}
