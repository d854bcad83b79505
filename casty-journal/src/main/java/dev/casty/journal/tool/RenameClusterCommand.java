package dev.casty.journal.tool;

import java.io.PrintStream;

/** Changes the cluster id that the tables of a shared journal record. */
record RenameClusterCommand(Tables place, String from, String to) implements Command {
    @Override
    public int run(PrintStream out) {
        // Opening the journal would create the tables.
        if (!place.tables().exist()) {
            throw new UsageException(place + " has no journal tables; nothing was changed");
        }
        try (var journal = place.tables().journal().open()) {
            if (place.forms().stream().noneMatch(form -> form.renameCluster(journal, from, to))) {
                throw new UsageException("rename-cluster needs casty-cluster on the class path");
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(Text.printable(String.valueOf(e.getMessage())));
        }
        out.println("the tables now belong to the cluster '" + Text.printable(to) + "'");
        return ExitStatus.OK;
    }
}
