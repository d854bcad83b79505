package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.DirectoryLocation;
import dev.casty.journal.tool.location.DirectoryView;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.storage.file.offline.JournalReport;
import dev.casty.runtime.storage.file.offline.JournalReport.Damage;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import dev.casty.runtime.storage.file.offline.JournalReport.Rule;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Explains a file journal's damage: what is wrong, the evidence, the affected actors and the remedies. */
public record ExplainCommand(DirectoryLocation directory) implements Command {
    private static final int MAX_LISTED = 20;

    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = directory.inspect()) {
            var report = view.report();
            if (report.recoveryError() == null) {
                explainIntact(view, out);
                return ExitStatus.OK;
            }
            out.println("Opening this journal fails with:");
            out.println("  " + Text.printable(report.recoveryError()));
            explainMissing(report, out);
            for (var segment : report.segments()) {
                if (segment.damage() != null) {
                    out.println();
                    new DamagePrinter(segment, segment.damage(), out).print();
                }
            }
            if (!isOfAnotherVersion(report)) {
                var incomplete = report.keys().values().stream()
                        .filter(each -> each.missing() > 0)
                        .toList();
                explainActors(report, incomplete, out);
                explainRemedies(incomplete.size(), out);
            }
            return ExitStatus.DAMAGED;
        }
    }

    /** Returns whether the only problem is an unknown format, in which case nothing needs to be restored. */
    private static boolean isOfAnotherVersion(JournalReport report) {
        var rules = report.segments().stream()
                .flatMap(each -> Stream.ofNullable(each.damage()))
                .map(Damage::rule)
                .toList();
        return !rules.isEmpty()
                && Set.of(Rule.VERSION, Rule.KIND).containsAll(rules)
                && report.missing().isEmpty();
    }

    private void explainIntact(DirectoryView view, PrintStream out) throws IOException {
        out.println("This journal is whole.");
        view.printTornTail(out);
        for (var actor : new StoredActors(view, directory).all()) {
            var result = ReplayResult.replay(view, actor);
            if (!result.isComplete()) {
                out.println(Text.printable(actor.path()) + " can't be recovered: entry "
                        + Text.number(result.failedSequence())
                        + ": " + result.reason()
                        + ". Its checksums are valid, so another program or a newer version wrote it."
                        + " Other actors are not affected. `casty-journal delete " + directory + " "
                        + Text.printable(actor.path()) + " --yes` discards its state.");
            }
        }
    }

    private static void explainMissing(JournalReport report, PrintStream out) {
        for (long number : report.missing()) {
            out.println();
            out.println("segment " + number + " is missing");
            out.println("  rule: the journal deletes only its oldest segments, after recording that they are obsolete."
                    + " It did not delete this one.");
        }
    }

    private static void explainActors(JournalReport report, List<KeyReport> incomplete, PrintStream out) {
        out.println();
        out.println("actors");
        if (incomplete.isEmpty()) {
            out.println("  the readable entries have no gaps, so any lost entries are either an actor's latest ones"
                    + " or were superseded by a snapshot");
        }
        for (var each : incomplete.subList(0, Math.min(incomplete.size(), MAX_LISTED))) {
            out.println("  " + Text.printable(each.key()) + " lacks entry " + Text.number(each.missing()) + " of "
                    + Text.number(each.sequence()));
        }
        if (incomplete.size() > MAX_LISTED) {
            out.println("  ... " + Text.number(incomplete.size() - MAX_LISTED) + " more");
        }
        int complete = report.keys().size() - incomplete.size();
        if (complete > 0) {
            out.println("  " + Text.count(complete, "actor has", "actors have")
                    + " all entries up to the last readable one; `show` prints them");
        }
    }

    private void explainRemedies(int incomplete, PrintStream out) {
        out.println();
        out.println("what can be done");
        out.println("  1. Copy " + directory + " as it is, before anything else. Casty has changed nothing in it.");
        out.println("  2. Restore the whole directory from a backup: later changes are lost."
                + " Restoring a single file works only if it hasn't been written since the backup.");
        out.println("  3. Without a backup: give the system an empty directory. All actors then start empty;"
                + " `show DIR PATH` prints the undamaged part of each old state"
                + (incomplete > 0 ? " (" + Text.count(incomplete, "actor is", "actors are") + " incomplete)" : "")
                + ".");
        out.println("  `delete` doesn't help, because it requires a journal that can be opened.");
        out.println("  Also find the cause: a faulty disk, a copy taken while the system was running,"
                + " or another program writing here.");
    }
}
