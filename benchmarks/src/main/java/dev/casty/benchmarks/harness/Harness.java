package dev.casty.benchmarks.harness;

import java.io.IOException;

/**
 * Measures Casty and its peers, and puts the figures into {@code docs/performance.md}:
 *
 * <pre>
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec                         # everything, 5 forks each
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec -Dbenchmark=--quick     # everything, in 3 minutes, printed only
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=--workload ring,big --peer casty,limit --forks 3"
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=--part fairness"
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=--part durable --disk /mnt/fast"
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=--part remote --output ../docs/performance.md"
 * </pre>
 *
 * <p>Each figure comes from several JVMs (forks), and the peers take turns: fork 1 of every peer, then fork 2 of every peer.
 * Other work of the machine therefore slows all peers alike. A fork runs a workload until it is warm, then several times
 * more, checks each result, and reports the median. A fork that takes too long is killed, and its threads are written to
 * {@code target/}.
 */
public final class Harness {
    private Harness() {}

    /** Runs what {@link Options} says. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Options options;
        try {
            options = Options.read(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + Options.USAGE);
            System.exit(2);
            return;
        }
        var page = options.output() == null ? null : new Page(options.output());
        if (page != null) {
            page.check(options.parts());
        }
        int failures = 0;
        for (var part : options.parts()) {
            var measured = Measured.of(part, options);
            System.out.println(measured.markdown());
            if (page != null) {
                page.write(part, measured.markdown());
                System.out.println("written to " + page.file());
            }
            failures += measured.failures();
        }
        if (failures > 0) {
            System.exit(1);
        }
    }
}
