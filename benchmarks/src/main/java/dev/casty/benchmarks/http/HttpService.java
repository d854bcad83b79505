package dev.casty.benchmarks.http;

import dev.casty.benchmarks.carts.Audit;
import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartTraffic;
import dev.casty.benchmarks.carts.Lookup;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.WarmUp;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Findings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The processes of one subject, and the trials that measure them. */
final class HttpService implements AutoCloseable {
    static final String SUSTAINED = "sustained";
    static final String SATURATED = "saturated";
    static final String P50 = "p50-nanos";
    static final String P99 = "p99-nanos";
    static final Duration MAX_P99 = Duration.ofMillis(50);

    // The rates to try, relative to the throughput at saturation, which is only an estimate. The search steps downward,
    // because bisection would be misled by a single pause.
    private static final double HIGHEST_SHARE = 1.3;
    private static final double LOWEST_SHARE = 0.05;
    private static final double STEP_FACTOR = 0.87;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SLICE = Duration.ofSeconds(1);
    private static final int MANY_IN_FLIGHT = 64;
    private static final int FEW_IN_FLIGHT = 3;

    private final Deployment deployment;
    private final CartTraffic traffic = new CartTraffic(Lookup.BY_KEY);
    private final List<RunningJvm> nodes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final Findings findings;
    private long compilerMillis;
    private boolean settled;

    HttpService(Deployment deployment, Findings findings) {
        this.deployment = deployment;
        this.findings = findings;
    }

    /** Starts all nodes, and blocks until they accept requests. */
    void start() throws IOException, InterruptedException {
        for (int i = 0; i < deployment.subject().nodes(); i++) {
            var name = "http-" + deployment.subject().id() + "-" + i;
            var options = List.of("-Xms1g", "-Xmx1g", "-D" + CartApplication.NODE + "=" + i);
            nodes.add(new ForkedJvm(name, options, CartApplication.class, deployment.toArguments(), START_TIMEOUT)
                    .start());
        }
        for (var node : nodes) {
            ports.add((int) node.await().value());
        }
    }

    /** Alternates a heavy load, which exercises batching, with a light one, which leaves the cores to the compilers. */
    void warmUp(List<CartLoad> loads, Duration limit) throws IOException, InterruptedException {
        var warmUp = new WarmUp(limit, () -> compilerMillis);
        int slice = 0;
        do {
            // Reconnecting keeps the first request of a connection among the compiled paths.
            try (var generator = new LoadGenerator(ports, MANY_IN_FLIGHT, traffic)) {
                var load = loads.get(slice++ % loads.size());
                double rate = generator.closedLoop(load, MANY_IN_FLIGHT, SLICE);
                generator.closedLoop(load, FEW_IN_FLIGHT, SLICE);
                findings.addFailedCalls(deployment.subject(), generator.failed());
                updateCompilerTime();
                System.out.printf(
                        "%s warm-up: %.0f/s, %d ms of compilation so far%n",
                        deployment.subject().id(), rate, compilerMillis);
            }
        } while (!warmUp.isOver());
        settled = warmUp.hasSettled();
    }

    private void updateCompilerTime() throws IOException, InterruptedException {
        compilerMillis = 0;
        for (var node : nodes) {
            compilerMillis += (long) node.call("report").value();
        }
    }

    /** Finds the highest rate at which p99 stays under {@link #MAX_P99} for a whole trial. It is 0 if none does. */
    Outcome search(CartLoad load, Duration trial) throws IOException {
        try (var generator = new LoadGenerator(ports, LoadGenerator.CONNECTIONS, traffic)) {
            generator.closedLoop(load, LoadGenerator.CONNECTIONS, trial.dividedBy(10));
            double saturated = generator.closedLoop(load, LoadGenerator.CONNECTIONS, trial.dividedBy(2));
            var readings = new ArrayList<>(List.of(new Reading(SATURATED, saturated)));
            double sustained = 0;
            for (double share = HIGHEST_SHARE; share >= LOWEST_SHARE; share *= STEP_FACTOR) {
                if (generator.sustains(load, share * saturated, trial, MAX_P99)) {
                    sustained = share * saturated;
                    readings.add(new Reading(P50, generator.latencyNanos(50)));
                    readings.add(new Reading(P99, generator.latencyNanos(99)));
                    break;
                }
            }
            readings.add(new Reading(SUSTAINED, sustained));
            findings.addFailedCalls(deployment.subject(), generator.failed());
            return new Outcome.Measured(readings, settled);
        }
    }

    /** Returns the audit to run after {@link #close}. */
    Audit audit() {
        return new Audit(deployment, List.of(), List.of(traffic.expectation()));
    }

    /** Kills the nodes. */
    @Override
    public void close() {
        nodes.forEach(RunningJvm::close);
    }
}
