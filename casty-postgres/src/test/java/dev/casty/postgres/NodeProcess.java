package dev.casty.postgres;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A node of a cluster on PostgreSQL, in a process of its own. */
final class NodeProcess implements AutoCloseable {
    private final Process process;
    private final String nodeId;

    private NodeProcess(Process process, String nodeId) {
        this.process = process;
        this.nodeId = nodeId;
    }

    /** Returns the configuration of every node, which has only the database and no seeds. */
    static ClusterConfig config(PostgresJournal journal) {
        return ClusterConfig.local().port(0).journal(journal).build();
    }

    /** Runs a node until standard input is closed, and then leaves the cluster. */
    public static void main(String[] arguments) throws IOException {
        var journal = PostgresJournal.at(arguments[0]).schema(arguments[1]);
        try (var system = ClusterSystem.start(config(journal))) {
            System.out.println(system.nodeId());
            while (System.in.read() >= 0) {
                // Only the end of the input matters.
            }
        }
    }

    /** Starts a process, and waits until its node has joined the cluster. */
    static NodeProcess start(String url, String schema) {
        try {
            var process = Jvm.of(NodeProcess.class, "-Xmx200m")
                    .command(url, schema)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            var line = output.readLine();
            while (line != null && !line.matches("127\\.0\\.0\\.1:\\d+")) {
                line = output.readLine(); // skips log lines
            }
            if (line == null) {
                throw new IllegalStateException("the node has ended before it had joined the others");
            }
            Thread.startVirtualThread(() -> output.lines().forEach(_ -> {}));
            return new NodeProcess(process, line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String nodeId() {
        return nodeId;
    }

    void kill() {
        process.destroyForcibly();
    }

    /** Suspends or resumes the process. */
    void pause(boolean on) {
        try {
            new ProcessBuilder("kill", on ? "-STOP" : "-CONT", "" + process.pid())
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Shuts the node down gracefully, and waits for the process to exit. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            process.waitFor();
        } catch (IOException _) {
            process.destroyForcibly();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
