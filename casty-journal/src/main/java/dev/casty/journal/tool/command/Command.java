package dev.casty.journal.tool.command;

import java.io.IOException;
import java.io.PrintStream;

/** A parsed command of the journal tool, ready to run. */
public interface Command {
    /** Runs the command and returns its {@code ExitStatus}. */
    int run(PrintStream out) throws IOException;
}
