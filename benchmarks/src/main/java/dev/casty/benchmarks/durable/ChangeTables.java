package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.Figures;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the tables of durable write cost, with one write in flight and with many. */
final class ChangeTables {
    /** The target for the latency of one ask, relative to appending and syncing a record. */
    private static final double MOST = 1.3;
    /** The target in changes per second, unless the following fraction of the raw batched throughput is higher. */
    private static final double LEAST = 300_000;

    private static final double LEAST_OF_APPENDED = 0.3;

    private final Results<Subject> results;

    ChangeTables(Results<Subject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        return """
            ### A change

            An `int` changes, and a record of %d bytes is written for it. The aims are ratios to *appending*: a `FileChannel` writes the
            record at the end of a file that grows, and syncs with `force(false)`. *Overwriting* a file whose zeros are on disk already,
            as Casty's journal does, is less work for the disk.

            %s
            %s
            In the second table Casty's changes are spread over %d actors.
            """.formatted(RawChanges.RECORD_BYTES, one(), many(), Subject.ACTORS);
    }

    private Table one() {
        var table = new Table(
                List.of("one in flight", "at most", "ratio to appending", "ratio to overwriting", "microseconds"));
        addOne(table, "Casty: a plain thread asks", Figures.ratio(MOST), Subject.CASTY_ONE);
        addOne(table, "raw: overwriting", "", Subject.RAW_ONE);
        addOne(table, "raw: appending", "", Subject.APPENDED_ONE);
        addOne(table, "RocksDB: put with sync", "", Subject.ROCKSDB_ONE);
        return table;
    }

    private void addOne(Table table, String title, String aim, Subject subject) {
        table.row(List.of(
                title,
                aim,
                results.ratio(subject, Subject.APPENDED_ONE, Changes.MICROS),
                results.ratio(subject, Subject.RAW_ONE, Changes.MICROS),
                results.cell(subject, Changes.MICROS, Figures::digits)));
    }

    private Table many() {
        var table = new Table(List.of(
                Subject.IN_FLIGHT + " in flight",
                "at least",
                "changes a second",
                "ratio to appending",
                "ratio to overwriting"));
        int each = Subject.IN_FLIGHT / Subject.ASKERS;
        addMany(
                table,
                "Casty: asks of " + Subject.ASKERS + " virtual threads, " + each + " of each",
                aim(),
                Subject.CASTY_MANY);
        addMany(table, "Casty: asks of one plain thread", "", Subject.CASTY_MANY_OF_ONE);
        addMany(
                table,
                "Casty: asks of " + Subject.IN_FLIGHT + " virtual threads, one of each",
                "",
                Subject.CASTY_MANY_WAITING);
        addMany(table, "raw: overwriting, one write and one sync for all", "", Subject.RAW_MANY);
        addMany(table, "raw: appending, one write and one sync for all", "", Subject.APPENDED_MANY);
        addMany(table, "RocksDB: one batch with sync for all", "", Subject.ROCKSDB_MANY);
        return table;
    }

    private String aim() {
        double appended = results.median(Subject.APPENDED_MANY, Changes.RATE);
        return Figures.rate(Double.isNaN(appended) ? LEAST : Math.max(LEAST, LEAST_OF_APPENDED * appended));
    }

    private void addMany(Table table, String title, String aim, Subject subject) {
        table.row(List.of(
                title,
                aim,
                results.cell(subject, Changes.RATE, Figures::rate),
                results.ratio(subject, Subject.APPENDED_MANY, Changes.RATE),
                results.ratio(subject, Subject.RAW_MANY, Changes.RATE)));
    }
}
