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
 * Checks that every state of a journal in PostgreSQL is readable and has all its rows. The rows have no checksums.
 *
 * @param explains whether to print the remedies too
 */
public record VerifyDatabaseCommand(DatabaseLocation location, boolean explains) implements Command {
    private static final String UNCERTAIN =
            "readable, but some states may lack entries. If the database was restored in"
                    + " part or edited, restore the rows of these actors from a backup. Otherwise nothing is missing";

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
            view.doubts()
                    .forEach((key, reason) ->
                            out.println("UNCERTAIN: " + Text.printable(key) + ", " + Text.printable(reason)));
            broken.forEach(
                    (key, reason) -> out.println("DAMAGED: " + Text.printable(key) + ", " + Text.printable(reason)));
            if (broken.isEmpty()) {
                out.println(view.doubts().isEmpty() ? "whole" : UNCERTAIN);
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
                + " PATH --yes` discards an actor's state. To keep what remains of it, `export` it first, and"
                + " `import` it afterward.";
    }
}
