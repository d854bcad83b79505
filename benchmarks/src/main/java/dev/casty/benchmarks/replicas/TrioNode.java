package dev.casty.benchmarks.replicas;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The main class of a {@link Trio} process. Runs commands from standard input and exits with its parent. */
final class TrioNode {
    static final String READY = "READY";
    /** The command to ask the actor until it replies. */
    static final String ASK = "ASK";

    static final String ANSWERED = "ANSWERED";
    static final String COUNT = "COUNT";

    private TrioNode() {}

    /** Takes the {@link NodeFailure}, a journal folder, this node's port and the addresses of all three nodes. */
    public static void main(String[] args) throws IOException {
        var nodes = List.of(args).subList(3, args.length).toArray(String[]::new);
        var system = ClusterSystem.start(NodeFailure.valueOf(args[0])
                .config()
                .port(Integer.parseInt(args[2]))
                .seeds(nodes)
                .founders(nodes)
                .journal(FileJournal.at(Path.of(args[1])))
                .build());
        GuardRef guard = system.actor("guard", GuardRef.spec().scope(ClusterScope.replicas(nodes.length)));
        System.out.println(READY);
        var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var command = commands.readLine(); command != null; command = commands.readLine()) {
            if (command.equals(ASK)) {
                var owner = ask(guard);
                // The monotonic clock is shared by all processes on the machine.
                System.out.println(ANSWERED + " " + System.nanoTime() + " " + owner);
            } else {
                System.out.println(COUNT + " " + system.members().size());
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static String ask(GuardRef guard) {
        while (true) {
            try {
                return guard.ask(new Guard.Pass());
            } catch (AskException e) {
                System.err.println(e.getMessage());
            }
        }
    }
}
