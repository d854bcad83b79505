package casty.samples.replicated;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a {@link Node} in a child process. */
final class NodeProcess implements AutoCloseable {
    private final String address;
    private final Process process;
    private final BufferedReader output;
    private final PrintWriter input;

    /** Starts the node with the given address, and with its journal in the given directory. */
    NodeProcess(Path folder, String address, List<String> nodes) throws IOException {
        this.address = address;
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Node.class.getName(),
                folder.toString(),
                address.substring(address.lastIndexOf(':') + 1)));
        command.addAll(nodes);
        process = new ProcessBuilder(command)
                .redirectError(
                        folder.resolveSibling(folder.getFileName() + ".log").toFile())
                .start();
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    }

    /** Blocks until the node has joined the cluster. */
    void awaitReady() throws IOException {
        await("READY");
    }

    private String await(String word) throws IOException {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(word + " ")) {
                return line.substring(word.length() + 1);
            }
        }
        throw new IOException("the node at " + address + " has ended without a word about " + word);
    }

    /** Places an order through this node, and returns the cart's new total. */
    Cart.Total order(String cart, Cart.Order order) throws IOException {
        input.println(cart + " " + order.id() + " " + order.cents());
        var said = await("TOTAL").split(" ", 3);
        return new Cart.Total(Integer.parseInt(said[1]), Integer.parseInt(said[2]), said[0]);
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
