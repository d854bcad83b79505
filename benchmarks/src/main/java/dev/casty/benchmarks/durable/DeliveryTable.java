package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the tables that compare a delivery between two durable actors with an ask of a durable actor. */
final class DeliveryTable {
    /** The target for the latency of a delivery, relative to an ask. */
    private static final double MAX_LATENCY_RATIO = 1.5;
    /** The target throughput in deliveries per second, unless the following fraction of the ask throughput is lower. */
    private static final double MIN_RATE = 300_000;

    private static final double MIN_RATIO_TO_ASKS = 0.5;

    private final Results<DurableSubject> results;

    DeliveryTable(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        return """
            ## Deliveries

            Two durable actors deliver a message to each other again and again. Each time an `int` of one of them changes, as with each of the
            asks beside them. Median (least to most) of the forks; ratios are of medians.

            %s
            %s\
            """.formatted(one(), many());
    }

    private Table one() {
        var table = new Table(List.of("one in flight", "at most", "ratio to the ask", "microseconds"));
        table.row(one("a delivery of one pair", NumberFormats.ratio(MAX_LATENCY_RATIO), DurableSubject.DELIVERED_ONE));
        table.row(one("an ask of a plain thread", "", DurableSubject.ASKED_ONE));
        return table;
    }

    private List<String> one(String title, String target, DurableSubject subject) {
        return List.of(
                title,
                target,
                results.ratio(subject, DurableSubject.ASKED_ONE, WriteScenario.MICROS),
                results.cell(subject, WriteScenario.MICROS, NumberFormats::digits));
    }

    private Table many() {
        double asks = results.median(DurableSubject.ASKED_MANY, WriteScenario.RATE);
        var target = NumberFormats.rate(Double.isNaN(asks) ? MIN_RATE : Math.min(MIN_RATE, MIN_RATIO_TO_ASKS * asks));
        var table = new Table(List.of(
                DurableSubject.IN_FLIGHT + " in flight",
                "at least",
                "a second",
                "ratio to asks of " + DurableSubject.ACTORS + " actors",
                "ratio to asks of as many actors"));
        table.row(many(
                "deliveries of %d pairs".formatted(DurableSubject.IN_FLIGHT), target, DurableSubject.DELIVERED_MANY));
        table.row(many("asks of %d actors".formatted(DurableSubject.ACTORS), "", DurableSubject.ASKED_MANY));
        table.row(many("asks of %,d actors".formatted(2 * DurableSubject.IN_FLIGHT), "", DurableSubject.ASKED_SPREAD));
        return table;
    }

    private List<String> many(String title, String target, DurableSubject subject) {
        return List.of(
                title,
                target,
                results.cell(subject, WriteScenario.RATE, NumberFormats::rate),
                results.ratio(subject, DurableSubject.ASKED_MANY, WriteScenario.RATE),
                results.ratio(subject, DurableSubject.ASKED_SPREAD, WriteScenario.RATE));
    }
}
