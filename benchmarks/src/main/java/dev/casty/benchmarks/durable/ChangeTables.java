package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the tables of durable write cost, with one write in flight and with many. */
final class ChangeTables {
    /** The target for the latency of one ask, relative to appending and syncing a record. */
    private static final double MAX_LATENCY_RATIO = 1.3;
    /** The target in changes per second, unless the following fraction of the raw batched throughput is higher. */
    private static final double MIN_RATE = 300_000;

    private static final double MIN_RATIO_TO_APPENDING = 0.3;

    private final Results<DurableSubject> results;

    ChangeTables(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        return """
            ### State changes

            Each change of an `int` writes a record of %d bytes. Targets are relative to *appending* the record to a file and
            syncing it with `force(false)`. *Overwriting* a preallocated file, as Casty's journal does, is cheaper.

            %s
            %s
            In the second table Casty's changes are spread over %d actors.
            """.formatted(RawFileWrites.RECORD_BYTES, one(), many(), DurableSubject.ACTORS);
    }

    private Table one() {
        var table = new Table(
                List.of("one in flight", "at most", "ratio to appending", "ratio to overwriting", "microseconds"));
        addOne(
                table,
                "Casty: asks from a platform thread",
                NumberFormats.ratio(MAX_LATENCY_RATIO),
                DurableSubject.CASTY_ONE);
        addOne(table, "raw: overwriting", "", DurableSubject.RAW_ONE);
        addOne(table, "raw: appending", "", DurableSubject.APPENDED_ONE);
        addOne(table, "RocksDB: put with sync", "", DurableSubject.ROCKSDB_ONE);
        return table;
    }

    private void addOne(Table table, String title, String target, DurableSubject subject) {
        table.row(List.of(
                title,
                target,
                results.ratio(subject, DurableSubject.APPENDED_ONE, WriteScenario.MICROS),
                results.ratio(subject, DurableSubject.RAW_ONE, WriteScenario.MICROS),
                results.cell(subject, WriteScenario.MICROS, NumberFormats::digits)));
    }

    private Table many() {
        var table = new Table(List.of(
                DurableSubject.IN_FLIGHT + " in flight",
                "at least",
                "changes per second",
                "ratio to appending",
                "ratio to overwriting"));
        int each = DurableSubject.IN_FLIGHT / DurableSubject.ASKERS;
        addMany(
                table,
                "Casty: asks from " + DurableSubject.ASKERS + " virtual threads, " + each + " each",
                target(),
                DurableSubject.CASTY_MANY);
        addMany(table, "Casty: asks from one platform thread", "", DurableSubject.CASTY_MANY_OF_ONE);
        addMany(
                table,
                "Casty: asks from " + DurableSubject.IN_FLIGHT + " virtual threads, one each",
                "",
                DurableSubject.CASTY_MANY_WAITING);
        addMany(table, "raw: overwriting, one synced write per batch", "", DurableSubject.RAW_MANY);
        addMany(table, "raw: appending, one synced write per batch", "", DurableSubject.APPENDED_MANY);
        addMany(table, "RocksDB: one synced batch", "", DurableSubject.ROCKSDB_MANY);
        return table;
    }

    private String target() {
        double appended = results.median(DurableSubject.APPENDED_MANY, WriteScenario.RATE);
        return NumberFormats.rate(
                Double.isNaN(appended) ? MIN_RATE : Math.max(MIN_RATE, MIN_RATIO_TO_APPENDING * appended));
    }

    private void addMany(Table table, String title, String target, DurableSubject subject) {
        table.row(List.of(
                title,
                target,
                results.cell(subject, WriteScenario.RATE, NumberFormats::rate),
                results.ratio(subject, DurableSubject.APPENDED_MANY, WriteScenario.RATE),
                results.ratio(subject, DurableSubject.RAW_MANY, WriteScenario.RATE)));
    }
}
