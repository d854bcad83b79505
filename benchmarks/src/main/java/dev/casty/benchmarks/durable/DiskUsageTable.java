package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import dev.casty.journal.FileJournal;
import java.util.List;

/** Formats the table of disk usage after many changes. */
final class DiskUsageTable {
    private static final double MEGA = 1e6;
    /** The target for disk usage as a multiple of the live state, not counting two segments. */
    private static final int MAX_AMPLIFICATION = 4;

    private final Results<DurableSubject> results;
    private final int changes;

    DiskUsageTable(Results<DurableSubject> results, int changes) {
        this.results = results;
        this.changes = changes;
    }

    @Override
    public String toString() {
        var table = new Table(List.of("actors", "live state, MB", "target, MB", "at the end, MB", "peak, MB"));
        add(table, "with a string of " + DurableSubject.SMALL + " characters", DurableSubject.SPACE_SMALL);
        add(table, "with a string of " + DurableSubject.LARGE + " characters", DurableSubject.SPACE_LARGE);
        return """
            ### Disk usage

            Size of the journal's files after %,d changes of an `int` over %d actors. A segment counts with its full 16 MiB. The live state is
            the newest encoded snapshot of every actor. The target is less than %d times the live state plus two segments.

            %s\
            """.formatted(changes, DiskUsage.ACTORS, MAX_AMPLIFICATION, table);
    }

    private void add(Table table, String title, DurableSubject subject) {
        double live = results.median(subject, DiskUsage.LIVE);
        table.row(List.of(
                title,
                megabytes(subject, DiskUsage.LIVE),
                Double.isNaN(live) ? "" : megabytes(MAX_AMPLIFICATION * live + 2.0 * FileJournal.MAX_SEGMENT_BYTES),
                megabytes(subject, DiskUsage.DISK),
                megabytes(subject, DiskUsage.PEAK)));
    }

    private String megabytes(DurableSubject subject, String reading) {
        return results.cell(subject, reading, DiskUsageTable::megabytes);
    }

    private static String megabytes(double bytes) {
        return NumberFormats.exact(bytes / MEGA);
    }
}
