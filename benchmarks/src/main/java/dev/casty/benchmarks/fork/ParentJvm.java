package dev.casty.benchmarks.fork;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/** A fork's side of the line protocol with the harness, whose side is {@link RunningJvm}. */
public final class ParentJvm {
    /** A system property that is true if the harness has started this JVM. */
    static final String FORKED = "benchmark.forked";

    static final String WAITING = "WAITING";
    static final String SETTLED = "SETTLED";
    static final String UNSETTLED = "UNSETTLED";

    private static final BufferedReader COMMANDS =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    private ParentJvm() {}

    /** Executes the harness's commands in a fork. */
    public interface CommandHandler {
        void execute(List<String> words) throws Exception;
    }

    /** Creates a handler and passes it all commands. Halts the JVM on any failure, even if other threads are running. */
    public static void serve(Callable<CommandHandler> factory) {
        try {
            var handler = factory.call();
            while (true) {
                handler.execute(nextCommand());
            }
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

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

    /** Marks this fork's results until its next warm-up if this one has ended at the time limit. */
    public static void report(WarmUp warmUp) {
        System.out.println(warmUp.hasSettled() ? SETTLED : UNSETTLED);
    }
}
