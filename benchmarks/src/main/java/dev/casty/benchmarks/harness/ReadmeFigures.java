package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the README's figures from several runs, and formats each as its median and range. */
final class ReadmeFigures {
    private static final MathContext TWO_DIGITS = new MathContext(2);
    private static final List<String> PEKKO_HEADINGS = List.of("Throughput as a multiple of Pekko's", "Casty");
    private static final List<String> PAYMENT_HEADINGS = List.of(
            "Payments as a multiple of a hand-written SQL transaction",
            "SQL in one round trip",
            "Casty, one process",
            "Casty, three nodes");

    private final Map<String, List<Spread>> againstPekko = new LinkedHashMap<>();
    private final Map<String, List<Spread>> payments = new LinkedHashMap<>();
    private final Spread processWarmUp = new Spread();
    private final Spread clusterWarmUp = new Spread();

    void addAgainstPekko(String row, double ratio) {
        add(againstPekko, row, ratio);
    }

    void addPayment(String row, double oneRoundTrip, double process, double cluster) {
        add(payments, row, oneRoundTrip, process, cluster);
    }

    void addWarmUp(double processSeconds, double clusterSeconds) {
        processWarmUp.add(processSeconds);
        clusterWarmUp.add(clusterSeconds);
    }

    private static void add(Map<String, List<Spread>> table, String row, double... ratios) {
        var cells = table.computeIfAbsent(
                row, _ -> Stream.generate(Spread::new).limit(ratios.length).toList());
        IntStream.range(0, ratios.length).forEach(column -> cells.get(column).add(ratios[column]));
    }

    String markdown() {
        return table(PEKKO_HEADINGS, againstPekko) + "\n" + table(PAYMENT_HEADINGS, payments)
                + "\nThe payments needed a warm-up of %s s in one process, and %s s on three nodes.\n"
                        .formatted(cell(processWarmUp), cell(clusterWarmUp));
    }

    private static Table table(List<String> headings, Map<String, List<Spread>> rows) {
        var table = new Table(headings);
        rows.forEach((title, ratios) -> {
            var cells = new ArrayList<>(List.of(title));
            ratios.forEach(each -> cells.add(cell(each)));
            table.row(cells);
        });
        return table;
    }

    private static String cell(Spread values) {
        return "%s (%s–%s)".formatted(rounded(values.median()), rounded(values.min()), rounded(values.max()));
    }

    /** Runs differ by far more than a third digit. */
    private static String rounded(double value) {
        var number = new BigDecimal(value, TWO_DIGITS);
        return number.setScale(number.scale() + TWO_DIGITS.getPrecision() - number.precision())
                .toPlainString();
    }
}
