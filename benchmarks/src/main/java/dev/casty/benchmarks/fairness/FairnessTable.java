package dev.casty.benchmarks.fairness;

import dev.casty.benchmarks.fairness.Samples.Statistic;
import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;

/** Formats the results of the fairness benchmarks as Markdown. */
final class FairnessTable {
    /** The target for the p99 delay of a woken handler and of a timer. */
    static final long TARGET_MILLIS = 10;
    /** The maximum number of messages that an actor handles while other actors wait. */
    private static final int TURN = 64;

    private final Map<Load, ForkResults> delays;
    private final ForkResults turns;

    FairnessTable(Map<Load, ForkResults> delays, ForkResults turns) {
        this.delays = delays;
        this.turns = turns;
    }

    @Override
    public String toString() {
        var table = new Table(List.of("delay, in ms", "p99 at most", "p50", "p99", "max"));
        delays.forEach((load, forks) -> add(load, forks, table));
        return """
            ## Fairness

            Scheduling delays while actors keep every worker busy, as medians and ranges over the forks. A delay of %d ms or
            more counts as starvation.

            %s
            With one worker, a message to an idle actor waits for the turn of a flooded one, which ends after %d messages. The
            flooded actor handles this many first: %s (p50), %s (p99), %s (max).
            """.formatted(
                        Delay.STARVATION_THRESHOLD.toMillis(),
                        table,
                        TURN,
                        cell(turns, TurnsUnderFlood.KIND, Statistic.P50, NumberFormats::rate),
                        cell(turns, TurnsUnderFlood.KIND, Statistic.P99, NumberFormats::rate),
                        cell(turns, TurnsUnderFlood.KIND, Statistic.MAX, NumberFormats::rate));
    }

    private static void add(Load load, ForkResults forks, Table table) {
        table.row(List.of("**%s (%s messages/s)**".formatted(load.title(), rate(forks)), "", "", "", ""));
        for (var delay : Delay.values()) {
            table.row(List.of(
                    delay.title(),
                    delay.hasTarget() ? Long.toString(TARGET_MILLIS) : "",
                    cell(forks, delay.id(), Statistic.P50, FairnessTable::millis),
                    cell(forks, delay.id(), Statistic.P99, FairnessTable::millis),
                    cell(forks, delay.id(), Statistic.MAX, FairnessTable::millis)));
        }
    }

    private static String rate(ForkResults forks) {
        var rate = forks.of(DelaysUnderLoad.RATE);
        return rate.isEmpty() ? "no" : NumberFormats.rate(rate.median());
    }

    private static String millis(double nanos) {
        return nanos < Delay.STARVATION_THRESHOLD.toNanos() ? NumberFormats.millis(nanos) : "starves";
    }

    private static String cell(ForkResults forks, String kind, Statistic statistic, DoubleFunction<String> figure) {
        var spread = forks.of(statistic.of(kind));
        return spread.isEmpty() ? "hung or failed" : NumberFormats.spread(spread, figure);
    }
}
