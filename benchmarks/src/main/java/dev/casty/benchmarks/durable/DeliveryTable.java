package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.Figures;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the tables that compare a delivery between two durable actors with an ask of a durable actor. */
final class DeliveryTable {
    /** The target for the latency of a delivery, relative to an ask. */
    private static final double MOST = 1.5;
    /** The target throughput in deliveries per second, unless the following fraction of the ask throughput is lower. */
    private static final double LEAST = 300_000;

    private static final double LEAST_OF_ASKS = 0.5;

    private final Results<Subject> results;

    DeliveryTable(Results<Subject> results) {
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
        table.row(one("a delivery of one pair", Figures.ratio(MOST), Subject.DELIVERED_ONE));
        table.row(one("an ask of a plain thread", "", Subject.ASKED_ONE));
        return table;
    }

    private List<String> one(String title, String aim, Subject subject) {
        return List.of(
                title,
                aim,
                results.ratio(subject, Subject.ASKED_ONE, Changes.MICROS),
                results.cell(subject, Changes.MICROS, Figures::digits));
    }

    private Table many() {
        double asks = results.median(Subject.ASKED_MANY, Changes.RATE);
        var aim = Figures.rate(Double.isNaN(asks) ? LEAST : Math.min(LEAST, LEAST_OF_ASKS * asks));
        var table = new Table(List.of(
                Subject.IN_FLIGHT + " in flight",
                "at least",
                "a second",
                "ratio to asks of " + Subject.ACTORS + " actors",
                "ratio to asks of as many actors"));
        table.row(many("deliveries of %d pairs".formatted(Subject.IN_FLIGHT), aim, Subject.DELIVERED_MANY));
        table.row(many("asks of %d actors".formatted(Subject.ACTORS), "", Subject.ASKED_MANY));
        table.row(many("asks of %,d actors".formatted(2 * Subject.IN_FLIGHT), "", Subject.ASKED_SPREAD));
        return table;
    }

    private List<String> many(String title, String aim, Subject subject) {
        return List.of(
                title,
                aim,
                results.cell(subject, Changes.RATE, Figures::rate),
                results.ratio(subject, Subject.ASKED_MANY, Changes.RATE),
                results.ratio(subject, Subject.ASKED_SPREAD, Changes.RATE));
    }
}
