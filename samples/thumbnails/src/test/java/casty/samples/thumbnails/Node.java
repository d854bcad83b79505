package casty.samples.thumbnails;

import static org.awaitility.Awaitility.await;

import dev.casty.depth.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** One process of the service. Its log is in {@code target}. */
final class Node implements AutoCloseable {
    private final ProcessBuilder command;
    private final String name;
    private int starts;
    private Path log;
    private Process process;

    Node(String kind, int port, Path folder, Map<String, String> environment) throws IOException {
        name = kind + "-" + port;
        command = Jvm.of(Main.class, "-Xmx256m")
                .command(kind, String.valueOf(port))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        command.environment().putAll(environment);
        log = nextLog();
        process = command.redirectOutput(log.toFile()).start();
    }

    private Path nextLog() {
        starts++;
        return Path.of("target", name + "-" + starts + ".log").toAbsolutePath();
    }

    void awaitStart() {
        await().atMost(Duration.ofMinutes(3))
                .failFast("see " + log, () -> !process.isAlive())
                .until(() -> Files.readString(log).contains("has started"));
    }

    /** Kills the process with SIGKILL, and waits until a new one has started. */
    void killAndRestart() throws IOException {
        close();
        log = nextLog();
        process = command.redirectOutput(log.toFile()).start();
        awaitStart();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
