package dev.casty.journal.tool;

import java.io.IOException;
import java.io.PrintStream;

/** A parsed command of the journal tool, ready to run. */
interface Command {
    /** Runs the command and returns its {@link ExitStatus}. */
    int run(PrintStream out) throws IOException;
}
