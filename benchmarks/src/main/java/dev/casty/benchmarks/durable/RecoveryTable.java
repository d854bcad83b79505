package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.Figures;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the table of recovery throughput. */
final class RecoveryTable {
    /** The target in MB per second for reading the journal. Activating the actors has no target. */
    private static final double LEAST = 200;

    private final Results<Subject> results;

    RecoveryTable(Results<Subject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        var table = new Table(List.of("recovered", "at least", "MB/s", "MB/s, the second time in the same JVM"));
        table.row(List.of(
                "Casty: the journal is open",
                Figures.digits(LEAST),
                cell(Subject.RECOVERY, Recovery.OPEN),
                cell(Subject.RECOVERY, Recovery.OPEN_AGAIN)));
        table.row(List.of(
                "Casty: every actor has answered an ask",
                "",
                cell(Subject.RECOVERY, Recovery.ALL),
                cell(Subject.RECOVERY, Recovery.AGAIN)));
        table.row(List.of(
                "raw: the same files are read, with a CRC32C",
                "",
                cell(Subject.CHECKED_READ, Recovery.ALL),
                cell(Subject.CHECKED_READ, Recovery.AGAIN)));
        return """
            ### Recovery

            %s actors with a state of %s kB each, in %s MB of segments. Opening the journal reads all segments, here from the page cache,
            because they were just written. An actor reads its own state when it is first used. "MB" are those of the segments.

            %s\
            """.formatted(
                        cell(Subject.RECOVERY, Recovery.ACTORS),
                        cell(Subject.RECOVERY, Recovery.STATE),
                        cell(Subject.RECOVERY, Recovery.SIZE),
                        table);
    }

    private String cell(Subject subject, String reading) {
        return results.cell(subject, reading, Figures::digits);
    }
}
