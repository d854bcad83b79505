package dev.casty.benchmarks.replicas;

import dev.casty.benchmarks.fork.ForkedJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Controls a {@link TrioNode} that runs in a child process. */
final class NodeProcess {
    private final Process process;
    private final BufferedReader output;
    private final PrintWriter input;

    /** Starts the process, with its journal and log in the folder. */
    NodeProcess(NodeFailure loss, Path folder, String address, List<String> nodes) throws IOException {
        var name = address.replace(':', '-');
        var command = new ArrayList<>(List.of(
                ForkedJvm.tool("java"),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                TrioNode.class.getName(),
                loss.name(),
                folder.resolve(name).toString(),
                address.substring(address.indexOf(':') + 1)));
        command.addAll(nodes);
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name + ".log").toFile()))
                .start();
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    }

    void send(String command) {
        input.println(command);
    }

    /** Waits for an output line that starts with {@code word}, and returns the rest of the line. */
    String await(String word) throws IOException {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(word)) {
                return line.substring(word.length()).trim();
            }
        }
        throw new IOException("a node has ended without a word of " + word);
    }

    /** Suspends the process, so that connections to it hang. */
    void suspend() throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-STOP", Long.toString(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
