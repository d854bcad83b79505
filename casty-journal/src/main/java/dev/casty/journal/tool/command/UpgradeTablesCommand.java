package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import java.io.PrintStream;

/** Upgrades the tables of a PostgreSQL journal to version 4, which can't be undone. */
public record UpgradeTablesCommand(DatabaseLocation location, boolean isConfirmed) implements Command {
    @Override
    public int run(PrintStream out) {
        if (!isConfirmed) {
            throw new UsageException(
                    "an upgrade of the tables can't be undone. Add --yes to upgrade them; nothing was changed");
        } else if (location.tables().upgrade()) {
            out.println("the tables were upgraded to version 4");
        } else if (location.tables().exist()) {
            out.println("the tables have version 4 already");
        } else {
            throw new UsageException(location + " has no journal tables; nothing was changed");
        }
        return ExitStatus.OK;
    }
}
