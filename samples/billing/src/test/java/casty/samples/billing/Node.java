package casty.samples.billing;

import static org.awaitility.Awaitility.await;

import dev.casty.depth.FreePorts;
import dev.casty.depth.Jvm;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/** One process of the service, and an HTTP client for it. */
final class Node implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String TOKEN = UUID.randomUUID().toString();

    final Path log;
    private final int port = FreePorts.reserve();
    private final String database;
    private Process process;

    Node(int number, String database) throws IOException {
        this.database = database;
        log = Files.writeString(Path.of("target", "rollout-" + number + ".log"), "");
    }

    /** Stops the running release gracefully, if there is one, and waits until another is ready. */
    void deploy(String classPath) throws IOException {
        if (process != null) {
            process.destroy();
            process.onExit().join();
        }
        process = Jvm.of(classPath, BillingService.class.getName(), "-Xmx256m")
                .command(
                        "--server.port=" + port,
                        "--DATABASE=" + database,
                        "--casty.repair.enabled=true",
                        "--casty.repair.tokens.operator=" + TOKEN)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        await().atMost(Duration.ofMinutes(3))
                .failFast("see " + log, () -> !process.isAlive())
                .ignoreExceptions()
                .until(() -> send("GET", "/actuator/health/readiness", "", "").statusCode() == 200);
    }

    HttpResponse<String> send(String method, String path, String idempotencyKey, String json)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(1))
                .headers("Content-Type", "application/json", "Idempotency-Key", idempotencyKey, "X-Casty-Token", TOKEN)
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
