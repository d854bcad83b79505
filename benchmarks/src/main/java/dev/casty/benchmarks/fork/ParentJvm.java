package dev.casty.benchmarks.fork;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** A fork's side of the line protocol with the harness, whose side is {@link RunningJvm}. */
public final class ParentJvm {
    /** A system property that is true if the harness has started this JVM. */
    static final String FORKED = "benchmark.forked";

    static final String WAITING = "WAITING";
    static final String UNSETTLED = "UNSETTLED";

    private static final BufferedReader COMMANDS =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    private ParentJvm() {}

    /** Completes the previous command and returns the words of the next. Halts the JVM if the input is closed. */
    public static List<String> nextCommand() throws IOException {
        System.out.println(WAITING);
        var line = COMMANDS.readLine();
        if (line == null) {
            Runtime.getRuntime().halt(0);
        }
        return List.of(Objects.requireNonNull(line).split(" ", -1));
    }

    /** Blocks while the other forks of an {@link Alternation} run. Returns at once in a JVM started by hand. */
    static void awaitTurn() throws IOException {
        if (Boolean.getBoolean(FORKED)) {
            nextCommand();
        }
    }

    /** Marks this fork's results if its warm-up has ended at the time limit. */
    public static void report(WarmUp warmUp) {
        if (!warmUp.hasSettled()) {
            System.out.println(UNSETTLED);
        }
    }
}
