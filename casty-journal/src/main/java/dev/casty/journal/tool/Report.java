package dev.casty.journal.tool;

import dev.casty.runtime.journal.JournalReport;
import dev.casty.runtime.journal.JournalReport.End;
import java.io.PrintStream;

/** Prints the notices that several commands share. */
final class Report {
    private Report() {}

    /** Prints a notice if the last segment has a torn tail. */
    static void tornEnd(JournalReport report, PrintStream out) {
        for (var each : report.segments()) {
            if (each.end() == End.TORN) {
                out.println("torn end: " + each.file() + ", offset " + Text.number(each.offset()) + ", "
                        + Text.bytes(each.rest()) + ". They were being written when the process was killed or the"
                        + " machine stopped, or a system is writing them now. Nothing that was acknowledged is among"
                        + " them; the next start cuts them.");
            }
        }
    }

    /** Prints the follow-up steps, if any, after an actor's state was edited. */
    static void advice(StoredActor actor, PrintStream out) {
        var advice = actor.form().advice(actor.key().key());
        if (!advice.isEmpty()) {
            out.println(advice);
        }
    }
}
