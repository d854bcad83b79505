package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.workload.Workload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs each workload in a JVM per peer, alternating between the peers, and formats the results. */
final class Workloads {
    static final List<Workload> ON_PAGE = List.copyOf(EnumSet.complementOf(EnumSet.of(
            Workload.TELL_4, Workload.PING_PONG_1, Workload.ASK_ACTOR, Workload.ASK_BLOCKING, Workload.CHAMENEOS)));
    static final List<Peer> PEERS_ON_PAGE = List.of(Peer.LIMIT, Peer.CASTY, Peer.CASTY_MEASURED, Peer.PEKKO_TUNED);

    private final List<Workload> workloads;
    private final List<Peer> peers;
    private final Plan plan;
    private final Map<Workload, Results<Peer>> results = new EnumMap<>(Workload.class);

    Workloads(List<Workload> workloads, List<Peer> peers, Plan plan) {
        this.workloads = workloads;
        this.peers = peers;
        this.plan = plan;
    }

    Section measure() throws InterruptedException {
        var table = new Table(row("Workload", "Unit", Peer::title));
        for (var workload : workloads) {
            for (int number = 1; number <= plan.forks(); number++) {
                of(workload).alternate(forks(workload, number));
            }
            var unit = workload.unit() + (workload == Workload.IDLE ? "" : "/s");
            table.row(row(workload.title(), unit, peer -> cell(workload, peer)));
        }
        return Section.summarizing(
                table, results.values().stream().mapToInt(Results::failures).sum());
    }

    /** Returns the median that {@link #measure} has found, or NaN if the measurement failed. */
    double rate(Workload workload, Peer peer) {
        return of(workload).median(peer, Measurement.FIGURE);
    }

    private Results<Peer> of(Workload workload) {
        return results.computeIfAbsent(workload, _ -> new Results<>(Peer.class));
    }

    private Map<Peer, ForkedJvm> forks(Workload workload, int number) {
        var forks = new EnumMap<Peer, ForkedJvm>(Peer.class);
        for (var peer : peers) {
            if (peer.supports(workload)) {
                var arguments = new ArrayList<>(List.of(workload.name(), peer.name()));
                arguments.addAll(plan.timing().toArguments());
                var name = workload.id() + "-" + Ids.of(peer) + "-" + number;
                forks.put(
                        peer,
                        new ForkedJvm(
                                name, List.of("-Xmx" + plan.heap()), Measurement.class, arguments, plan.timeout()));
            }
        }
        return forks;
    }

    private List<String> row(String first, String second, Function<Peer, String> cell) {
        return Stream.concat(Stream.of(first, second), peers.stream().map(cell)).toList();
    }

    /** Instrumented Casty is compared with plain Casty, and all other peers with the hand-written actor. */
    private String cell(Workload workload, Peer peer) {
        if (!peer.supports(workload)) {
            return "";
        }
        var baseline = peer == Peer.CASTY_MEASURED || peer == Peer.CASTY_WATCHED
                ? of(workload).of(Peer.CASTY, Measurement.FIGURE)
                : of(workload.baseline()).of(Peer.LIMIT, Measurement.FIGURE);
        return NumberFormats.compared(of(workload).of(peer, Measurement.FIGURE), baseline, NumberFormats::rate);
    }
}
