package dev.casty.journal.tool;

import dev.casty.journal.tool.console.ExitStatus;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints the tool's help text and version. */
final class Help {
    private static final String USAGE = """
        casty-journal looks into the journal of durable actors. DIR is the directory that FileJournal.at(...) was given, or
        the URL of a database, as in postgresql://user@host/shop. The password is in PGPASSWORD or in ~/.pgpass.

          list DIR                  the actors that have a state
          show DIR PATH             the state of one of them
              --entries             with the entries that it is made of
              --full                whatever its size: else long values are cut
          verify DIR                reads and checks every record; exit status 1 if something is damaged
          explain DIR               what is damaged, how that is known, and what can be done
          copy FROM... TO           copies all actors into a journal that has none. FROM is one journal, or those of all
                                    nodes of a cluster
              --dry-run             only says what would be copied
              --yes                 also what may not be the last state
              --cluster             for nodes that share a database, though FROM is of a system without a cluster
              --alone               for a system without a cluster, though FROM is of nodes
          export DIR PATH FILE      writes the state of one actor into a new file, as text that you can change
          import DIR FILE           gives the actor that the file names the state in the file
              --yes                 also in place of the one that it has
          delete DIR PATH --yes     deletes the state of one actor
              --purge               also its pending deliveries, dead letters and deduplication marks
          dead-letters DIR          the messages that actors have delivered, and their receivers can't handle
          resend DIR PATH ID        lets the actor that has delivered one send it once more
          drop DIR PATH ID --yes    drops it
              --all-nodes           to delete, resend or drop in a replicated actor: name the journals of all nodes as DIR
          rescue FOUNDERS DIR...    makes a new cluster of these journals when most founders or copies are gone for
                                    good; FOUNDERS are all founders, as in node-1:7100,node-2:7100
              --yes                 does it: else it only says what may be missing
          rename-cluster URL FROM TO
                                    assigns the tables of the cluster FROM, or a copy of them, to the cluster id TO
          live COMMAND URL ...      inspects and repairs a running system through its dashboard; see `live --help`
          help, --version

        Stop the system before import, delete, resend, drop, rescue or rename-cluster, and before copying its directory.
        The other commands take no lock, so they are safe while it runs.
        Exit status: 0 done, and the journal is whole; 1 the journal is damaged; 2 it could not be done.
        """;

    private Help() {}

    static int usage(PrintStream out) {
        out.print(USAGE.replace("\n", System.lineSeparator()));
        return ExitStatus.OK;
    }

    static int version(PrintStream out) throws IOException {
        try (var in = Help.class.getResourceAsStream("version.txt")) {
            var version = in == null ? "of unknown version" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            out.println("casty-journal " + version.strip());
        }
        return ExitStatus.OK;
    }
}
