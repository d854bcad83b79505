package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import java.io.PrintStream;

/** Deletes a state in PostgreSQL that has lost rows. The journal refuses to read it, so it leaves no tombstone. */
record DamagedStateDeletion(DatabaseLocation database, String path, boolean confirmed) {
    private static final Entry DELETION = new Entry(Entry.Kind.DELETION, new byte[0]);

    /** Returns false, without any effect, if the state isn't damaged. */
    boolean run(PrintStream out) {
        long sequence;
        try (var reading = database.tables().read()) {
            var state = reading.inspect(path);
            if (state.damage() == null) {
                return false;
            }
            sequence = state.remains().sequence();
        }
        if (!confirmed) {
            throw new UsageException("nothing was deleted: this would permanently delete what remains of the damaged"
                    + " state of " + Text.printable(path) + ". Check it with `show`, then add --yes");
        }
        try (var journal = database.tables().journal().open()) {
            if (sequence == 0) { // entries are removed only together with an update of the actor's row
                JournalEditor.append(journal, path, ++sequence, DELETION, false);
            }
            JournalEditor.append(journal, path, sequence + 1, DELETION, false);
        }
        out.println("deleted the state of " + Text.printable(path) + ". It was damaged, so nothing was kept");
        return true;
    }
}
