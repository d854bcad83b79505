package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Findings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Checks that a subject has stored every acknowledged change exactly once. Its JVMs must have been killed, so that they
 * can neither flush late writes nor answer from memory. A new JVM then reads the carts.
 */
public record Audit(Deployment deployment, List<String> jvmOptions, List<Expectation> expectations) {
    /** The description of a successful audit in the results. */
    public static final String VERIFIED = "the stored totals of the audited carts equaled their acknowledged changes";

    /**
     * The changes that one {@link CartTraffic} has made to its audited carts.
     *
     * @param attempted exceeds {@code acknowledged} by the failed changes, which may or may not have been stored
     */
    public record Expectation(Lookup lookup, int newCarts, int coldCarts, long acknowledged, long attempted) {
        void print() {
            new Reading("new", newCarts).print();
            new Reading("cold", coldCarts).print();
            new Reading("acknowledged", (double) acknowledged).print();
            new Reading("attempted", (double) attempted).print();
        }

        static Expectation parse(Lookup lookup, Outcome.Measured printed) {
            return new Expectation(
                    lookup,
                    (int) printed.value("new"),
                    (int) printed.value("cold"),
                    (long) printed.value("acknowledged"),
                    (long) printed.value("attempted"));
        }

        boolean allows(long stored) {
            return acknowledged <= stored && stored <= attempted;
        }
    }

    /** Runs the audits concurrently, because restarted clusters first wait for their old leases to expire. */
    public static void runAll(String part, List<Audit> audits, Findings findings) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var audit : audits) {
                threads.execute(() ->
                        findings.attempt(audit.deployment.subject(), "the audit", () -> audit.run(part, findings)));
            }
        }
    }

    private void run(String part, Findings findings) throws IOException, InterruptedException {
        var subject = deployment.subject();
        // The JVM exits before the optimizing compiler would pay off.
        var options = Stream.concat(Stream.of("-XX:TieredStopAtLevel=1"), jvmOptions.stream())
                .toList();
        try (var jvm = CartsFork.start(part + "-audit", deployment, options)) {
            jvm.await();
            for (var each : expectations) {
                long stored = (long) jvm.call(CartsFork.Command.AUDIT, each.lookup, each.newCarts, each.coldCarts)
                        .value(CartsFork.STORED);
                var result = "%d changes were acknowledged, and %d are stored".formatted(each.acknowledged, stored);
                System.out.println(subject.id() + " audit: " + result);
                if (!each.allows(stored)) {
                    findings.add(subject, result);
                }
            }
        }
    }
}
