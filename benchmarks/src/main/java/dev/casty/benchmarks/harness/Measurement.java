package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.ThroughputMeter;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.Workload;
import java.util.List;

/** The main class of a {@link Workloads} fork, which measures one workload of one peer. */
final class Measurement {
    /** The name of the only {@link Reading}, which is in operations per second or in bytes. */
    static final String FIGURE = "figure";

    private Measurement() {}

    public static void main(String[] args) {
        try {
            var workload = Workload.valueOf(args[0]);
            var rate = new ThroughputMeter(workload, Peer.valueOf(args[1]).open(workload));
            var figures = workload == Workload.IDLE ? List.of(bytes(rate)) : rate.measure(Timing.parseTrailing(args));
            figures.forEach(figure -> new Reading(FIGURE, figure).print());
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        // Skip the peer's shutdown, which is slow and is not measured.
        Runtime.getRuntime().halt(0);
    }

    private static double bytes(ThroughputMeter idle) throws Exception {
        double userObject = UserObject.bytes();
        long before = Heap.used();
        idle.run(Workload.IDLE_ACTORS);
        return (Heap.used() - before) / (double) Workload.IDLE_ACTORS - userObject;
    }
}
