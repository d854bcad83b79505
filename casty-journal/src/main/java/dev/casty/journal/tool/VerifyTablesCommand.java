package dev.casty.journal.tool;

import java.io.IOException;
import java.io.PrintStream;
import java.util.TreeMap;

/**
 * Checks that every state of a journal in PostgreSQL is readable. The database checks its own storage.
 *
 * @param explains whether to print the remedies too
 */
record VerifyTablesCommand(Tables tables, boolean explains) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var contents = tables.inspect()) {
            var broken = new TreeMap<>(contents.damages());
            long bytes = 0;
            int deleted = 0;
            var actors = new StoredActors(contents, tables);
            for (var actor : actors.all()) {
                bytes += actor.key().bytes();
                deleted += actor.key().isDeleted() ? 1 : 0;
                if (!actor.key().state().isEmpty()
                        && !broken.containsKey(actor.key().key())) {
                    var read = StateReading.of(contents, actor, new ActorState());
                    if (!read.isWhole()) {
                        broken.put(actor.key().key(), "entry " + Text.number(read.broken()) + ": " + read.reason());
                    }
                }
            }
            out.println(Text.count(actors.all().size() - deleted, "actor", "actors") + ", " + Text.number(deleted)
                    + " deleted; " + Text.bytes(bytes));
            long strays = contents.strays();
            if (strays > 0) {
                out.println(Text.count(strays, "row", "rows")
                        + " of entries belong to no actor. No system reads them, and they can be deleted");
            }
            broken.forEach((key, why) -> out.println("DAMAGED: " + Text.printable(key) + ", " + Text.printable(why)));
            if (broken.isEmpty()) {
                out.println("whole");
                return ExitStatus.OK;
            }
            out.println(explains ? remedy() : "`casty-journal explain " + tables + "` says what can be done");
            return ExitStatus.DAMAGED;
        }
    }

    private String remedy() {
        return "These states were changed by something else than Casty, or by a newer version of it, or the database"
            + " was restored in part. Other actors are not concerned. Restore the database from a backup, or the rows"
            + " of these actors in all its tables. `casty-journal delete " + tables
                + " PATH --yes` lets an actor begin anew; its state is lost then.";
    }
}
