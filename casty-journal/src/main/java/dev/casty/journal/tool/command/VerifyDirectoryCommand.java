package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.TextTable;
import dev.casty.journal.tool.location.DirectoryLocation;
import dev.casty.runtime.storage.file.offline.JournalReport;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;

/** Checks every record of a file journal, and prints a summary of its segments. */
public record VerifyDirectoryCommand(DirectoryLocation directory) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = directory.inspect()) {
            var report = view.report();
            printSegments(report, out);
            printTotals(report, out);
            view.printTornTail(out);
            if (report.recoveryError() == null) {
                out.println("whole");
                return ExitStatus.OK;
            }
            out.println("DAMAGED: " + Text.printable(report.recoveryError()));
            out.println("`casty-journal explain " + directory + "` has the details");
            return ExitStatus.DAMAGED;
        }
    }

    private static void printSegments(JournalReport report, PrintStream out) {
        if (report.segments().isEmpty()) {
            return;
        }
        var table = new TextTable("segment", " records", " bytes", " live", "end");
        for (var each : report.segments()) {
            table.add(
                    each.file(),
                    Text.number(each.records()),
                    Text.number(each.recordBytes()),
                    percent(report.live().getOrDefault(each.number(), 0L), each.recordBytes()),
                    end(each));
        }
        table.print(out);
        out.println();
    }

    private static String percent(long part, long total) {
        return total == 0 ? "-" : 100 * part / total + " %";
    }

    private static String end(SegmentReport segment) {
        var end = segment.end().toString().toLowerCase(Locale.ROOT);
        return segment.superseded() ? end + ", obsolete" : end;
    }

    private static void printTotals(JournalReport report, PrintStream out) {
        long deleted = report.keys().values().stream()
                .filter(JournalReport.KeyReport::isDeleted)
                .count();
        long bytes =
                report.segments().stream().mapToLong(SegmentReport::recordBytes).sum();
        long live = report.live().values().stream().mapToLong(Long::longValue).sum();
        out.println(Text.count(report.keys().size() - deleted, "actor", "actors") + ", " + Text.number(deleted)
                + " deleted; " + Text.bytes(bytes) + ", " + percent(live, bytes) + " live; "
                + (report.synced().segment() == 0
                        ? "no mark"
                        : "on disk up to segment " + report.synced().segment() + ", offset "
                                + Text.number(report.synced().offset())));
    }
}
