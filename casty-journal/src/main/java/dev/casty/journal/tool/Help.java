package dev.casty.journal.tool;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.runtime.durable.inspection.CastyVersion;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints the tool's help text and version. */
final class Help {
    private static final String USAGE = """
        casty-journal inspects and edits the journal of durable actors. DIR is the directory passed to FileJournal.at(...),
        or a database URL such as postgresql://user@host/shop. The password is read from PGPASSWORD or ~/.pgpass.

          list DIR                  lists the actors that have a state
          show DIR PATH             prints the state of one actor
              --entries             also prints its journal entries
              --full                doesn't truncate long values
          verify DIR                checks every record, or the files of a backup; exits with status 1 if any is damaged
          explain DIR               describes the damage, the evidence and the remedies
          copy FROM... TO           copies all actors into an empty journal. FROM is one journal, or the journals of all
                                    nodes of a cluster
              --dry-run             only reports what would be copied
              --yes                 also copies states that may be stale, or that would lose request ids
              --cluster             converts a standalone system's actors for a cluster that shares a database
              --alone               converts a cluster's actors for a standalone system
          export DIR PATH FILE      writes the state of one actor to a new file, as editable text
          import DIR FILE           sets the state of an actor from an exported file
              --yes                 replaces an existing state
          delete DIR PATH --yes     deletes the state of one actor
              --purge               also deletes its pending deliveries, dead letters, deduplication marks and request ids
          dead-letters DIR          lists the deliveries that have used up their attempts
          resend DIR PATH ID        resends a dead letter when the system next runs
          drop DIR PATH ID --yes    discards a dead letter
          restore BACKUP DIR...     restores a backup from `live backup` into empty directories, one for each of its journals
          rescue FOUNDERS DIR...    creates a new cluster from these journals after a majority of founders or replicas is
                                    permanently lost. FOUNDERS lists all founders, as in node-1:7100,node-2:7100
              --yes                 performs the rescue; the default is a dry run
          rename-cluster URL FROM TO
                                    assigns the tables of the cluster FROM, or a copy of them, to the cluster id TO
          upgrade-tables URL --yes  switches the tables to version 3, which earlier releases of Casty can't use
              --version-4           switches them to version 4 instead, which has a table for request ids
          live COMMAND URL ...      inspects, repairs and backs up a running system through its dashboard; see `live --help`
          help, --version

        Stop the system before import, delete, resend, drop, rescue or rename-cluster, and before copying its directory.
        The other commands take no lock, so they are safe while it runs.
        For a replicated actor, delete, resend and drop take the journals of all nodes in place of DIR, and --all-nodes.
        Exit status: 0 success; 1 the journal is damaged; 2 the command failed.
        """;

    private Help() {}

    static int usage(PrintStream out) {
        out.print(USAGE.replace("\n", System.lineSeparator()));
        return ExitStatus.OK;
    }

    static int version(PrintStream out) throws IOException {
        try (var in = Help.class.getResourceAsStream("version.txt")) {
            var version = in == null ? "of unknown version" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            out.println("casty-journal " + version.strip() + CastyVersion.COMMIT);
        }
        return ExitStatus.OK;
    }
}
