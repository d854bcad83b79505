package dev.casty.benchmarks.replicas;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;

/** Runs the replication benchmarks: {@link Failovers}, and {@link Moves} in a separate JVM. */
public final class Replicas {
    private final Plan plan;

    public Replicas(Plan plan) {
        this.plan = plan;
    }

    /** Runs the benchmarks and returns their section of the results page. */
    public Section measure() throws IOException, InterruptedException {
        var moves = new ForkedJvm(
                        "moves",
                        List.of("-Xmx" + plan.heap()),
                        Moves.class,
                        List.of(Integer.toString(plan.replicatedActors())),
                        plan.timeout().multipliedBy(2))
                .run();
        var failovers = new Failovers(plan.failovers());
        failovers.measure();
        return switch (moves) {
            case Outcome.Measured measured ->
                new Section(failovers.markdown() + "\n" + markdown(measured.readings()), failovers.failures());
            case Outcome.Failed failed -> {
                System.out.println("moves: " + failed.reason());
                yield new Section(failovers.markdown(), failovers.failures() + 1);
            }
        };
    }

    private String markdown(List<Reading> readings) {
        var values = new HashMap<String, Double>();
        readings.forEach(each -> values.put(each.name(), each.value()));
        var table = new Table(List.of(
                "while %,d actors are asked continuously".formatted(plan.replicatedActors()), "target", "result"));
        row(
                table,
                values,
                "a fourth node joins: share of the actors that move there",
                "0.25",
                Moves.SHARE,
                NumberFormats::ratio);
        row(
                table,
                values,
                "the longest ask meanwhile, in ms",
                "at most 1,000",
                Moves.JOIN_LONGEST,
                NumberFormats::whole);
        row(table, values, "asks that failed", "0", Moves.JOIN_FAILED, NumberFormats::whole);
        row(
                table,
                values,
                "a node leaves gracefully: seconds until it has stopped",
                "",
                Moves.LEAVE_SECONDS,
                NumberFormats::digits);
        row(table, values, "the longest ask meanwhile, in ms", "", Moves.LEAVE_LONGEST, NumberFormats::whole);
        row(table, values, "asks that failed", "0", Moves.LEAVE_FAILED, NumberFormats::whole);
        row(table, values, "acknowledged changes that are lost", "0", Moves.MISSING, NumberFormats::whole);
        row(
                table,
                values,
                "bytes on the network for one `put` into a map of 10 entries, for all replicas",
                "",
                Moves.BYTES_FEW,
                NumberFormats::whole);
        row(
                table,
                values,
                "the same, with 1,000,000 entries",
                "less than 1,000",
                Moves.BYTES_MANY,
                NumberFormats::whole);
        return "## Rebalancing\n\nOne run, with all nodes in one JVM: these figures have no spread.\n\n" + table;
    }

    private static void row(
            Table table,
            Map<String, Double> values,
            String label,
            String target,
            String reading,
            DoubleFunction<String> figure) {
        var value = values.get(reading);
        table.row(List.of(label, target, value == null ? "" : figure.apply(value)));
    }
}
