package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import java.io.PrintStream;

/** Changes the cluster id that the tables of a shared journal record. */
public record RenameClusterCommand(DatabaseLocation location, String from, String to) implements Command {
    @Override
    public int run(PrintStream out) {
        // Opening the journal would create the tables.
        if (!location.tables().exist()) {
            throw new UsageException(location + " has no journal tables; nothing was changed");
        }
        try (var journal = location.tables().journal().open()) {
            if (location.forms().stream().noneMatch(form -> form.renameCluster(journal, from, to))) {
                throw new UsageException("rename-cluster needs casty-cluster on the class path");
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(Text.printable(e.getMessage()));
        }
        out.println("the tables now belong to the cluster '" + Text.printable(to) + "'");
        return ExitStatus.OK;
    }
}
