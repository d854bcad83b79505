package dev.casty.journal.tool.location;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.storage.file.offline.JournalInspection;
import dev.casty.runtime.storage.file.offline.JournalReport;
import dev.casty.runtime.storage.file.offline.JournalReport.End;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;

/** A read-only view of a file journal. */
public record DirectoryView(JournalInspection inspection, DirectoryLocation directory) implements JournalView {
    public JournalReport report() {
        return inspection.report();
    }

    @Override
    public Collection<KeyReport> keys() {
        return report().keys().values();
    }

    @Override
    public byte[] payload(EntryReport entry) throws IOException {
        return inspection.payload(entry);
    }

    @Override
    public String describeLocation(EntryReport entry) {
        return "in " + entry.file() + " at offset " + Text.number(entry.offset());
    }

    @Override
    public int reportDamage(PrintStream out) {
        if (report().recoveryError() == null) {
            return ExitStatus.OK;
        }
        out.println();
        out.println("This journal is damaged, and can't be opened. Only its readable part is shown; see"
                + " `casty-journal explain " + directory + "`.");
        return ExitStatus.DAMAGED;
    }

    /** Prints a notice if the last segment has a torn tail. */
    public void printTornTail(PrintStream out) {
        for (var each : report().segments()) {
            if (each.end() == End.TORN) {
                out.println("torn end: " + each.file() + ", offset " + Text.number(each.offset()) + ", "
                        + Text.bytes(each.trailingBytes())
                        + ". They were being written when the process was killed or the"
                        + " machine stopped, or a system is writing them now. Nothing that was acknowledged is among"
                        + " them; the next start truncates them.");
            }
        }
    }

    @Override
    public void close() throws IOException {
        inspection.close();
    }
}
