package dev.casty.tests.rollout.conversion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The process of a node, which serves one request at a time. Thread-safe. */
final class NodeProcess {
    /** The failures that a client must expect while actors move. One of serialization is not among them. */
    private static final Set<String> TRANSIENT_FAILURES = Set.of(
            "AskTimeoutException", "OwnerUnavailableException", "NodeUnreachableException", "ActorStoppedException");

    private final String name;
    private final Process process;
    private boolean isLeaving;

    NodeProcess(String name, Process process) {
        this.name = name;
        this.process = process;
    }

    String name() {
        return name;
    }

    synchronized void awaitStart() {
        assertThat(readLine()).isEqualTo("started");
    }

    /** Returns nothing if the outcome is unknown, or the node is leaving. */
    synchronized Optional<Reply> ask(Request request) {
        if (isLeaving) {
            return Optional.empty();
        }
        writeLine(request.line());
        var words = readLine().split(" ", 2);
        if (words[0].equals("failed")) {
            assertThat(words[1]).as("the failure of %s on %s", request, name).isIn(TRANSIENT_FAILURES);
            return Optional.empty();
        }
        return Optional.of(new Reply(name, words[0], words[1]));
    }

    /** Shuts the node down gracefully. */
    void leave() throws IOException, InterruptedException {
        synchronized (this) {
            isLeaving = true;
            process.outputWriter(UTF_8).close();
        }
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("%s has left", name).isTrue();
        assertThat(process.exitValue()).as("the exit status of %s", name).isZero();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private void writeLine(String line) {
        try {
            process.outputWriter(UTF_8).append(line).append('\n').flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String readLine() {
        try {
            var line = process.inputReader(UTF_8).readLine();
            assertThat(line).as("the output of %s; see its log", name).isNotNull();
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
