package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.Figures;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import dev.casty.journal.FileJournal;
import java.util.List;

/** Formats the table of disk usage after many changes. */
final class SpaceTable {
    private static final double MEGA = 1e6;
    /** The target for disk usage as a multiple of the live state, not counting two segments. */
    private static final int MOST = 4;

    private final Results<Subject> results;
    private final int changes;

    SpaceTable(Results<Subject> results, int changes) {
        this.results = results;
        this.changes = changes;
    }

    @Override
    public String toString() {
        var table = new Table(
                List.of("actors", "live state, MB", "below, MB", "at the end, MB", "most during the run, MB"));
        add(table, "with a text of " + Subject.SMALL + " characters", Subject.SPACE_SMALL);
        add(table, "with a text of " + Subject.LARGE + " characters", Subject.SPACE_LARGE);
        return """
            ### Disk

            Size of the journal's files after %,d changes of an `int` over %d actors. A segment counts with its full 16 MiB. The live state is
            the newest encoded snapshot of every actor. The aim is less than %d times the live state and two segments.

            %s\
            """.formatted(changes, Space.ACTORS, MOST, table);
    }

    private void add(Table table, String title, Subject subject) {
        double live = results.median(subject, Space.LIVE);
        table.row(List.of(
                title,
                megabytes(subject, Space.LIVE),
                Double.isNaN(live) ? "" : megabytes(MOST * live + 2.0 * FileJournal.MAX_SEGMENT_BYTES),
                megabytes(subject, Space.DISK),
                megabytes(subject, Space.PEAK)));
    }

    private String megabytes(Subject subject, String reading) {
        return results.cell(subject, reading, SpaceTable::megabytes);
    }

    private static String megabytes(double bytes) {
        return Figures.exact(bytes / MEGA);
    }
}
