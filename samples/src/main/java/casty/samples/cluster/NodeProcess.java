package casty.samples.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs a {@link Node} in a child process. */
final class NodeProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final PrintWriter input;
    private final String address;

    private NodeProcess(Process process) throws IOException {
        this.process = process;
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        address = await("READY");
    }

    static NodeProcess start(String... seeds) throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Node.class.getName()));
        command.addAll(List.of(seeds));
        return new NodeProcess(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    String address() {
        return address;
    }

    /** Reads the node's output until a line starts with the given word, and returns the rest of that line. */
    String await(String word) throws IOException {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(word + " ")) {
                return line.substring(word.length() + 1);
            }
        }
        throw new IOException("the node at " + address + " has ended without a word about " + word);
    }

    /** Has the node visit a page, and returns the id of the page's node and the number of visits. */
    String[] visit(String page) throws IOException {
        input.println(page);
        return await("VISITED").split(" ");
    }

    /** Kills the process, like {@code kill -9}. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Closes the node's input, which makes it leave the cluster gracefully and exit. */
    @Override
    public void close() throws IOException {
        input.close();
        while (process.isAlive() && output.readLine() != null) {
            // Discard the output until the process exits.
        }
    }
}
