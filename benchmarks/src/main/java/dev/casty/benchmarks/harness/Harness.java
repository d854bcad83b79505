package dev.casty.benchmarks.harness;

import java.io.IOException;

/**
 * Benchmarks Casty and its peers, and writes the results to {@code docs/performance.md}:
 *
 * <pre>
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec                      # everything, 5 forks each
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec -Dbenchmark=--quick  # 3 minutes, printed only
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=OPTIONS"
 * </pre>
 *
 * <p>Examples of {@code OPTIONS}:
 *
 * <pre>
 * --workload ring,big --peer casty,limit --forks 3
 * --part fairness
 * --part durable --disk /mnt/fast
 * --part remote --output ../docs/performance.md
 * </pre>
 *
 * <p>Each result comes from several JVMs (forks). The peers are interleaved, first fork 1 of every peer and then fork
 * 2, so that background load affects them equally. A fork warms up a workload, runs it several more times, verifies
 * each result and reports the median. A fork that times out is killed, and its thread dump is written to
 * {@code target/}.
 */
public final class Harness {
    private Harness() {}

    /** Runs the benchmarks that the {@link Options} select. */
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
            var measured = PartResult.of(part, options);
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
