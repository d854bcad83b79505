package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the table of recovery throughput. */
final class RecoveryTable {
    /** The target in MB per second for reading the journal. Activating the actors has no target. */
    private static final double MIN_MEGABYTES_PER_SECOND = 200;

    private final Results<DurableSubject> results;

    RecoveryTable(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        var table = new Table(List.of("recovered", "at least", "MB/s", "MB/s, the second time in the same JVM"));
        table.row(List.of(
                "Casty: the journal is open",
                NumberFormats.digits(MIN_MEGABYTES_PER_SECOND),
                cell(DurableSubject.RECOVERY, Recovery.OPEN),
                cell(DurableSubject.RECOVERY, Recovery.OPEN_AGAIN)));
        table.row(List.of(
                "Casty: every actor has answered an ask",
                "",
                cell(DurableSubject.RECOVERY, Recovery.ALL),
                cell(DurableSubject.RECOVERY, Recovery.AGAIN)));
        table.row(List.of(
                "raw: the same files are read, with a CRC32C",
                "",
                cell(DurableSubject.CHECKED_READ, Recovery.ALL),
                cell(DurableSubject.CHECKED_READ, Recovery.AGAIN)));
        return """
            ### Recovery

            %s actors with a state of %s kB each, in %s MB of segments. Opening the journal reads all segments, here from the page cache,
            because they were just written. An actor reads its own state when it is first used. Throughput refers to the size of the segments.

            %s\
            """.formatted(
                        cell(DurableSubject.RECOVERY, Recovery.ACTORS),
                        cell(DurableSubject.RECOVERY, Recovery.STATE),
                        cell(DurableSubject.RECOVERY, Recovery.SIZE),
                        table);
    }

    private String cell(DurableSubject subject, String reading) {
        return results.cell(subject, reading, NumberFormats::digits);
    }
}
