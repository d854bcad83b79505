package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.workload.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs each workload in several forks per peer, interleaving the peers. */
final class Workloads {
    private final Options options;
    private final WorkloadResults results = new WorkloadResults();

    Workloads(Options options) {
        this.options = options;
    }

    Section measure() throws IOException, InterruptedException {
        for (var workload : options.workloads()) {
            for (int fork = 1; fork <= options.plan().forks(); fork++) {
                for (var peer : options.peers()) {
                    if (peer.supports(workload)) {
                        run(workload, peer, fork);
                    }
                }
            }
        }
        return new Section(new WorkloadTables(options, results).toString(), results.failures());
    }

    private void run(Workload workload, Peer peer, int number) throws IOException, InterruptedException {
        var outcome = fork(workload, peer, number, options.plan()).run();
        results.add(workload, peer, outcome);
        System.out.println(workload.id() + " " + peer.id() + " fork " + number + ": " + describe(workload, outcome));
    }

    private static ForkedJvm fork(Workload workload, Peer peer, int number, Plan plan) {
        var arguments = new ArrayList<>(List.of(workload.name(), peer.name()));
        arguments.addAll(plan.timing().toArguments());
        return new ForkedJvm(
                workload.id() + "-" + peer.id() + "-" + number,
                List.of("-Xmx" + plan.heap()),
                Measurement.class,
                arguments,
                plan.timeout());
    }

    private static String describe(Workload workload, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Measured measured -> NumberFormats.rate(measured.value()) + " " + workload.unit();
            case Outcome.Failed failed -> failed.reason();
        };
    }
}
