package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Subject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the results of {@link PaymentsBenchmark} and formats them as Markdown. */
final class PaymentTables {
    private static final String DATABASE_MICROS = "database-micros";

    private final List<Subject> subjects;
    private final List<PaymentLoad> loads;
    private final int storedIds;
    private final Map<PaymentLoad, Results<Subject>> results = new EnumMap<>(PaymentLoad.class);
    private final Spread otherRows = new Spread();
    private String server = "";
    private String serverWithStoredIds = "";

    PaymentTables(List<Subject> subjects, List<PaymentLoad> loads, int storedIds) {
        this.subjects = subjects;
        this.loads = loads;
        this.storedIds = storedIds;
    }

    void setServer(String description) {
        server = description;
    }

    void setServerWithStoredIds(String description) {
        serverWithStoredIds = description;
    }

    /** Records a round. The database's CPU time is 0 if it is unknown. */
    void addRound(Subject subject, PaymentLoad load, Outcome.Measured round, long databaseNanos) {
        var readings = new ArrayList<>(round.readings());
        if (databaseNanos > 0) {
            readings.add(new Reading(DATABASE_MICROS, databaseNanos / 1e3 / round.value(PaymentsFork.PAYMENTS)));
        }
        of(load).add(subject, new Outcome.Measured(readings, round.settled()));
        otherRows.add(round.value(PaymentsFork.OTHER_ROWS));
    }

    /** Returns the throughput of {@link PaymentLoad#TRANSFER}, or NaN if it has no result. */
    double transfersPerSecond(Subject subject) {
        return of(PaymentLoad.TRANSFER).median(subject, PaymentsFork.RATE);
    }

    private Results<Subject> of(PaymentLoad load) {
        return results.computeIfAbsent(load, any -> new Results<>(Subject.class));
    }

    @Override
    public String toString() {
        var parts = new ArrayList<String>();
        parts.add(compared("Payments per second", PaymentsFork.RATE, NumberFormats::rate));
        parts.add(table(
                "p99 latency, ms", (subject, load) -> of(load).cell(subject, PaymentsFork.P99, NumberFormats::millis)));
        parts.add("### The database's work per payment\n");
        parts.add(compared("CPU time, microseconds", DATABASE_MICROS, NumberFormats::digits));
        parts.add(compared("Rows written", PaymentsFork.ROWS, NumberFormats::digits));
        parts.add(compared("WAL, kB", PaymentsFork.WAL_BYTES, bytes -> NumberFormats.digits(bytes / 1e3)));
        parts.add("The database was %s. During a round, the idle subjects wrote %s rows per payment.\n"
                .formatted(server, NumberFormats.spread(otherRows, NumberFormats::digits)));
        if (loads.contains(PaymentLoad.STORED_IDS)) {
            parts.add("### Stored request ids\n");
            parts.add("Each subject had at least %,d stored ids, on %s.\n".formatted(storedIds, serverWithStoredIds));
            parts.add(storedIdsTable());
        }
        return String.join("\n", parts);
    }

    private String compared(String title, String reading, DoubleFunction<String> format) {
        return table(title, (subject, load) -> of(load).compared(subject, Subject.TRANSACTION, reading, format));
    }

    private String table(String title, BiFunction<Subject, PaymentLoad, String> cell) {
        var table = new Table(row(title, PaymentLoad::title));
        subjects.forEach(subject -> table.row(row(subject.title(), load -> cell.apply(subject, load))));
        return table.toString();
    }

    private List<String> row(String label, Function<PaymentLoad, String> cell) {
        return Stream.concat(Stream.of(label), loads.stream().map(cell)).toList();
    }

    private String storedIdsTable() {
        var table = new Table(List.of(
                "Transfers, as a ratio to the transaction",
                "Without stored ids",
                "With stored ids",
                "Share of the ratio kept",
                "Ids expired per payment"));
        for (var subject : subjects) {
            double kept = ratio(subject, PaymentLoad.STORED_IDS) / ratio(subject, PaymentLoad.TRANSFER);
            table.row(List.of(
                    subject.title(),
                    of(PaymentLoad.TRANSFER).ratio(subject, Subject.TRANSACTION, PaymentsFork.RATE),
                    of(PaymentLoad.STORED_IDS).ratio(subject, Subject.TRANSACTION, PaymentsFork.RATE),
                    Double.isNaN(kept) ? "" : NumberFormats.whole(100 * kept) + "%",
                    of(PaymentLoad.STORED_IDS).cell(subject, PaymentsFork.EXPIRED_IDS, NumberFormats::digits)));
        }
        return table.toString();
    }

    private double ratio(Subject subject, PaymentLoad load) {
        return of(load).median(subject, PaymentsFork.RATE) / of(load).median(Subject.TRANSACTION, PaymentsFork.RATE);
    }
}
