package dev.casty.cluster.certificates;

import java.io.IOException;
import java.io.PrintStream;

/** A parsed {@code casty-certificates} command that is ready to run. */
interface CertificateCommand {
    /** Runs the command and prints its result. */
    void run(PrintStream out) throws IOException;
}
