package dev.casty.tests.stored.reader;

import dev.casty.depth.Jvm;
import dev.casty.journal.tool.Main;
import java.io.IOException;

/** The command-line tool {@code casty-journal}. */
public final class Tool {
    private Tool() {}

    /** Runs a command, which must succeed, and returns its output. */
    public static String run(String... arguments) throws IOException, InterruptedException {
        return Jvm.of(Main.class).run(arguments).requireSuccess();
    }
}
