package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats results as Markdown. Prints each result at once, and keeps it for the page. */
final class PaymentTables {
    private final List<String> cases = new ArrayList<>();
    private final Table warmUps = new Table(WarmUpCurve.HEADINGS);

    void addWarmUp(List<String> cells) {
        warmUps.row(cells);
        System.out.println(IntStream.range(0, cells.size())
                .mapToObj(i -> WarmUpCurve.HEADINGS.get(i) + ": " + cells.get(i))
                .collect(Collectors.joining("; ")));
    }

    void addCase(PaymentCase conditions, List<Series> rows) {
        var columns = new LinkedHashMap<String, Function<Series, String>>();
        columns.put(conditions.title(), row -> row.contestant().variant().title());
        columns.put("To the transaction", row -> ratio(row, Subject.TRANSACTION, rows));
        columns.put("To one round trip", row -> ratio(row, Subject.UPSERT, rows));
        for (var metric : Metric.values()) {
            if (metric != Metric.EXPIRED_IDS || conditions.load() == PaymentLoad.STORED_IDS) {
                columns.put(metric.title(), row -> cell(metric, row.of(metric)));
            }
        }
        columns.put("Notes", Series::notes);
        var table = new Table(List.copyOf(columns.keySet()));
        for (var row : rows) {
            table.row(columns.values().stream().map(column -> column.apply(row)).toList());
        }
        cases.add(table.toString());
        System.out.println("\n" + table);
    }

    private static String cell(Metric metric, Spread values) {
        return switch (metric) {
            case RATE -> NumberFormats.spread(values, NumberFormats::rate);
            case MEDIAN, P99, JVM_CPU -> NumberFormats.spread(values, NumberFormats::digits);
            default -> values.isEmpty() ? "" : NumberFormats.digits(values.median());
        };
    }

    private static String ratio(Series row, Subject baseline, List<Series> rows) {
        var rate = row.of(Metric.RATE);
        return rows.stream()
                .filter(each -> each.contestant().variant().id().equals(baseline.id()))
                .map(each -> each.of(Metric.RATE))
                .filter(base -> !base.isEmpty() && !rate.isEmpty())
                .map(base -> "**" + NumberFormats.ratio(rate.median() / base.median()) + "×**")
                .findFirst()
                .orElse("");
    }

    @Override
    public String toString() {
        return String.join("\n", cases) + "\n" + warmUps;
    }
}
