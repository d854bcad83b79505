package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.DatabaseLocation;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActors;
import java.io.IOException;
import java.io.PrintStream;
import java.util.TreeMap;

/**
 * Checks that every state of a journal in PostgreSQL is readable. The database checks its own storage.
 *
 * @param explains whether to print the remedies too
 */
public record VerifyDatabaseCommand(DatabaseLocation location, boolean explains) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = location.inspect()) {
            var broken = new TreeMap<>(view.errors());
            long bytes = 0;
            int deleted = 0;
            var actors = new StoredActors(view, location);
            for (var actor : actors.all()) {
                bytes += actor.key().bytes();
                deleted += actor.key().isDeleted() ? 1 : 0;
            }
            actors.forEach(actor -> {
                if (!actor.key().state().isEmpty()
                        && !broken.containsKey(actor.key().key())) {
                    var result = ReplayResult.replay(view, actor);
                    if (!result.isComplete()) {
                        broken.put(
                                actor.key().key(),
                                "entry " + Text.number(result.failedSequence()) + ": " + result.reason());
                    }
                }
            });
            out.println(Text.count(actors.all().size() - deleted, "actor", "actors") + ", " + Text.number(deleted)
                    + " deleted; " + Text.bytes(bytes));
            long orphanedRows = view.orphanedRows();
            if (orphanedRows > 0) {
                out.println(Text.count(orphanedRows, "row", "rows")
                        + " of entries belong to no actor. No system reads them, and they can be deleted");
            }
            broken.forEach(
                    (key, reason) -> out.println("DAMAGED: " + Text.printable(key) + ", " + Text.printable(reason)));
            if (broken.isEmpty()) {
                out.println("whole");
                return ExitStatus.OK;
            }
            out.println(explains ? remedy() : "`casty-journal explain " + location + "` says what can be done");
            return ExitStatus.DAMAGED;
        }
    }

    private String remedy() {
        return "These states were changed by another program or by a newer version of Casty, or the database was"
                + " restored in part. Other actors are not affected. Restore the database from a backup, or the rows of"
                + " these actors in all its tables. `casty-journal delete " + location
                + " PATH --yes` discards an actor's state.";
    }
}
