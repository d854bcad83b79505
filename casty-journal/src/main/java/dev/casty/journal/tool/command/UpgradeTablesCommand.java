package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import java.io.PrintStream;

/** Upgrades the tables of a PostgreSQL journal to a later version, which can't be undone. */
public record UpgradeTablesCommand(DatabaseLocation location, int version, boolean isConfirmed) implements Command {
    @Override
    public int run(PrintStream out) {
        if (!location.tables().exist()) {
            throw new UsageException(location + " has no journal tables; nothing was changed");
        } else if (!isConfirmed) {
            throw new UsageException("earlier releases of Casty can't use upgraded tables, so this rules out a"
                    + " rollback. Add --yes to upgrade them; nothing was changed");
        }
        out.println(
                location.tables().upgrade(version)
                        ? "the tables were upgraded; running processes switch to the new format by themselves"
                        : "the tables have version " + version + " already"
                                + (version == 3 ? ". Add --version-4 for the latest one" : ""));
        return ExitStatus.OK;
    }
}
