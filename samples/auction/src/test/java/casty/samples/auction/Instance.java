package casty.samples.auction;

import dev.casty.depth.FreePorts;
import dev.casty.depth.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process that runs the service. It keeps its HTTP port and its log file across restarts. */
final class Instance implements AutoCloseable {
    final Client client = new Client(FreePorts.reserve());
    final Path log;

    private final List<String> options;
    private Process process;

    Instance(String name, String... options) throws IOException {
        this.options = List.of(options);
        log = Files.writeString(Path.of("target", name + ".log"), "");
    }

    /** Starts the process and waits until it is ready. */
    void start(Release release) throws IOException {
        var arguments = new ArrayList<>(List.of("--server.port=" + client.port()));
        arguments.addAll(options);
        process = Jvm.of(release.classPath(), StagedService.class.getName(), "-Xmx256m")
                .command(arguments.toArray(String[]::new))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Deployment.WAIT
                .failFast("The instance has exited; see " + log, () -> !process.isAlive())
                .until(() -> client.get("/actuator/health/readiness").status() == 200);
    }

    /** Shuts the process down with SIGTERM, and starts another version. */
    void upgradeTo(Release release) throws IOException {
        process.destroy();
        Deployment.WAIT.until(() -> !process.isAlive());
        start(release);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        if (process != null) {
            kill();
        }
    }
}
