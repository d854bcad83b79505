package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.workload.Workload;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;

/** Collects the outcomes of the forks for each workload and peer. */
final class WorkloadResults {
    private final Map<Workload, Map<Peer, ForkResults>> cells = new EnumMap<>(Workload.class);

    void add(Workload workload, Peer peer, Outcome outcome) {
        cells.computeIfAbsent(workload, w -> new EnumMap<>(Peer.class))
                .computeIfAbsent(peer, p -> new ForkResults())
                .add(outcome);
    }

    /** Returns the forks of this workload and peer, which are empty if none ran. */
    ForkResults of(Workload workload, Peer peer) {
        return cells.getOrDefault(workload, Map.of()).getOrDefault(peer, new ForkResults());
    }

    /** Returns the median relative to that of {@link Peer#LIMIT}. */
    OptionalDouble ratio(Workload workload, Peer peer) {
        var own = of(workload, peer).of(Measurement.FIGURE);
        var limit = of(workload.baseline(), Peer.LIMIT).of(Measurement.FIGURE);
        return own.isEmpty() || limit.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(own.median() / limit.median());
    }

    /** Returns the number of forks that produced no result. */
    int failures() {
        return cells.values().stream()
                .flatMap(row -> row.values().stream())
                .mapToInt(ForkResults::failed)
                .sum();
    }
}
