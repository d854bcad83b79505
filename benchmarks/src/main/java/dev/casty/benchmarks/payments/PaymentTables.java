package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Subject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the results: a summary for the page, and all metrics as CSV. Also prints each result at once. */
final class PaymentTables {
    private final Map<PaymentCase, List<Series>> cases = new LinkedHashMap<>();
    private final Table coldStarts = new Table(WarmUpCurve.HEADINGS);
    private final Set<Variant> started = new HashSet<>();

    void addWarmUp(Variant variant, List<String> cells) {
        if (started.add(variant)) {
            coldStarts.row(cells);
        }
        System.out.println(IntStream.range(0, cells.size())
                .mapToObj(i -> WarmUpCurve.HEADINGS.get(i) + ": " + cells.get(i))
                .collect(Collectors.joining("; ")));
    }

    void addCase(PaymentCase conditions, List<Series> rows) {
        cases.put(conditions, rows);
        System.out.println("\n" + details(Map.of(conditions, rows)));
    }

    double rate(PaymentCase conditions, Subject subject) {
        return cases.getOrDefault(conditions, List.of()).stream()
                .filter(each -> each.contestant().variant().id().equals(subject.id()))
                .map(each -> each.of(Metric.RATE))
                .filter(rates -> !rates.isEmpty())
                .mapToDouble(Spread::median)
                .findFirst()
                .orElse(Double.NaN);
    }

    String markdown() {
        return summary("Payments per second", PaymentTables::throughput)
                + "\n" + summary("Latency in ms, median / p99", (row, all) -> latency(row))
                + "\n" + coldStarts;
    }

    String csv() {
        return details(cases).csv();
    }

    /** Returns a table with a row for each case and a column for each variant. */
    private Table summary(String heading, BiFunction<Series, List<Series>, String> cell) {
        var variants = cases.values().stream()
                .flatMap(List::stream)
                .map(PaymentTables::title)
                .distinct()
                .toList();
        var table =
                new Table(Stream.concat(Stream.of(heading), variants.stream()).toList());
        cases.forEach((conditions, rows) -> {
            var byVariant = rows.stream()
                    .filter(each -> !each.of(Metric.RATE).isEmpty())
                    .collect(Collectors.toMap(PaymentTables::title, each -> cell.apply(each, rows)));
            var cells = new ArrayList<>(List.of(conditions.title()));
            variants.forEach(each -> cells.add(byVariant.getOrDefault(each, "")));
            table.row(cells);
        });
        return table;
    }

    private static String throughput(Series row, List<Series> rows) {
        double rate = row.of(Metric.RATE).median();
        var ratio = rows.stream()
                .filter(each -> each != row && each.contestant().variant().id().equals(Subject.TRANSACTION.id()))
                .map(each -> each.of(Metric.RATE))
                .filter(baseline -> !baseline.isEmpty())
                .map(baseline -> "**" + NumberFormats.ratio(rate / baseline.median()) + "×**")
                .findFirst();
        return ratio.orElse(NumberFormats.rate(rate)) + (row.notes().contains("†") ? " †" : "");
    }

    private static String latency(Series row) {
        return NumberFormats.digits(row.of(Metric.MEDIAN).median()) + " / "
                + NumberFormats.digits(row.of(Metric.P99).median());
    }

    private static Table details(Map<PaymentCase, List<Series>> selected) {
        var headings = new ArrayList<>(List.of("Load", "Subject"));
        Stream.of(Metric.values()).forEach(each -> headings.add(each.title()));
        headings.add("Notes");
        var table = new Table(headings);
        selected.forEach((conditions, rows) -> rows.forEach(row -> {
            var cells = new ArrayList<>(List.of(conditions.title(), title(row)));
            Stream.of(Metric.values()).forEach(each -> cells.add(detail(row, each)));
            cells.add(row.notes());
            table.row(cells);
        }));
        return table;
    }

    private static String detail(Series row, Metric metric) {
        var values = row.of(metric);
        return switch (metric) {
            case RATE -> NumberFormats.spread(values, NumberFormats::whole);
            case MEDIAN, P99, JVM_CPU -> NumberFormats.spread(values, NumberFormats::digits);
            default -> values.isEmpty() ? "" : NumberFormats.digits(values.median());
        };
    }

    private static String title(Series row) {
        return row.contestant().variant().title();
    }
}
