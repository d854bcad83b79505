package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the results of {@link CartsBenchmark} and formats a summary for the page and the details as CSV. */
final class CartTables {
    private static final String STARTUP = "startup";
    private static final String DATABASE_MICROS = "database-micros";

    private final List<Subject> subjects;
    private final List<CartLoad> loads;
    private final Map<Cell, ForkResults> rounds = new HashMap<>();
    private final Results<Subject> warmUps = new Results<>(Subject.class);

    private record Cell(Subject subject, Lookup lookup, CartLoad load) {}

    CartTables(List<Subject> subjects, List<CartLoad> loads) {
        this.subjects = subjects;
        this.loads = loads;
    }

    void addStartup(Subject subject, Duration time) {
        warmUps.add(subject, new Outcome.Measured(List.of(new Reading(STARTUP, time.toMillis() / 1e3)), true));
    }

    void addWarmUp(Subject subject, Outcome outcome) {
        warmUps.add(subject, outcome);
    }

    void addRound(Subject subject, Lookup lookup, CartLoad load, Outcome outcome) {
        of(new Cell(subject, lookup, load)).add(outcome);
    }

    void addDatabaseCpu(Subject subject, Lookup lookup, CartLoad load, double nanosPerCall) {
        addRound(
                subject,
                lookup,
                load,
                new Outcome.Measured(List.of(new Reading(DATABASE_MICROS, nanosPerCall / 1e3)), true));
    }

    private ForkResults of(Cell cell) {
        return rounds.computeIfAbsent(cell, _ -> new ForkResults());
    }

    double rate(Subject subject, CartLoad load) {
        var rates = of(new Cell(subject, Lookup.BY_KEY, load)).of(CartsFork.RATE);
        return rates.isEmpty() ? Double.NaN : rates.median();
    }

    String markdown() {
        return loads.isEmpty() ? warmUpTable().toString() : summary() + "\n" + warmUpTable();
    }

    private Table summary() {
        var table = new Table(row("Calls per second", CartLoad::title));
        for (var subject : subjects) {
            table.row(row(
                    subject.title(),
                    load -> load.appliesTo(subject) ? throughput(new Cell(subject, Lookup.BY_KEY, load)) : ""));
        }
        return table.withoutRanges();
    }

    String csv() {
        var table = new Table(List.of("Load", "Subject", "Calls per second", "p99, ms", "Database CPU, µs"));
        for (var load : loads) {
            for (var subject : subjects.stream().filter(load::appliesTo).toList()) {
                for (var lookup : Lookup.of(subject)) {
                    var cell = new Cell(subject, lookup, load);
                    var label = subject.title() + (lookup == Lookup.BY_NAME ? ", by name" : "");
                    table.row(List.of(load.title(), label, throughput(cell), latency(cell), databaseCpu(cell)));
                }
            }
        }
        return loads.isEmpty() ? "" : table.csv();
    }

    private List<String> row(String label, Function<CartLoad, String> cell) {
        return Stream.concat(Stream.of(label), loads.stream().map(cell)).toList();
    }

    private String throughput(Cell cell) {
        return compared(cell, CartsFork.RATE, NumberFormats::rate);
    }

    private String databaseCpu(Cell cell) {
        return cell.subject.usesDatabase() ? compared(cell, DATABASE_MICROS, NumberFormats::digits) : "";
    }

    private String compared(Cell cell, String reading, DoubleFunction<String> format) {
        var baseline = of(new Cell(Subject.TRANSACTION, Lookup.BY_KEY, cell.load));
        return NumberFormats.compared(of(cell).of(reading), baseline.of(reading), format);
    }

    private String latency(Cell cell) {
        return NumberFormats.spread(of(cell).of(CartsFork.P99), NumberFormats::millis);
    }

    private Table warmUpTable() {
        var headings = new ArrayList<>(List.of("Warm-up under a mix of loads", "Ready after, s"));
        CartsFork.FIRST_SECONDS.forEach(seconds -> headings.add("Rate in the first " + seconds + " s"));
        headings.add("Warm after, s");
        var table = new Table(headings);
        for (var subject : subjects) {
            var row = new ArrayList<>(List.of(subject.title(), warmUps.cell(subject, STARTUP, NumberFormats::digits)));
            for (int seconds : CartsFork.FIRST_SECONDS) {
                double rate = warmUps.median(subject, CartsFork.first(seconds));
                row.add(Double.isNaN(rate) ? "" : NumberFormats.rate(rate));
            }
            row.add(warmUps.cell(subject, CartsFork.SECONDS, NumberFormats::whole));
            table.row(row);
        }
        return table;
    }
}
