package dev.casty.depth;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A PgBouncer in transaction mode that hands out its server connections in turn, which exposes any session state. */
public final class PgBouncer implements AutoCloseable {
    public static final int SERVER_CONNECTIONS = 3;

    private static final long START_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final int port = FreePorts.reserve();
    private final String url;
    private final Path log;
    private final List<String> command = new ArrayList<>();
    private volatile Process process;

    /** Starts a pooler for the server with this JDBC URL. Skips the test if PgBouncer is not installed. */
    public PgBouncer(String serverUrl, Path directory) throws IOException {
        assumeInstalled();
        int serverPort = URI.create(serverUrl.substring("jdbc:".length())).getPort();
        url = serverUrl.replace(":" + serverPort + "/", ":" + port + "/");
        log = directory.resolve("pgbouncer-" + port + ".log");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        var configuration =
                Files.writeString(directory.resolve("pgbouncer-" + port + ".ini"), configuration(serverPort));
        command.addAll(List.of(program().orElseThrow().toString(), configuration.toString()));
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(1, List.of("-u", "nobody"));
        }
        process = launch();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private String configuration(int serverPort) {
        var user = url.contains("user=") ? url.replaceFirst(".*[?&]user=([^&]*).*", "$1") : "casty";
        return """
            [databases]
            * = host=127.0.0.1 port=%d user=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            max_client_conn = 500
            default_pool_size = %d
            server_round_robin = 1
            server_login_retry = 1
            ignore_startup_parameters = extra_float_digits
            """.formatted(serverPort, user, port, SERVER_CONNECTIONS);
    }

    /** Skips the test if PgBouncer is not installed. */
    public static void assumeInstalled() {
        assumeTrue(program().isPresent(), "PgBouncer is not installed");
    }

    private static Optional<Path> program() {
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(each -> Path.of(each, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private Process launch() throws IOException {
        var started = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        long deadline = System.nanoTime() + START_NANOS;
        while (!isListening()) {
            if (!started.isAlive() || System.nanoTime() - deadline > 0) {
                started.destroyForcibly();
                throw new IOException("PgBouncer did not start: " + Files.readString(log));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return started;
    }

    private boolean isListening() {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns the JDBC URL of the same database through this pooler. */
    public String url() {
        return url;
    }

    /** Starts the pooler again on the same port, unless it is running. */
    public void startAgain() {
        try {
            if (!process.isAlive()) {
                process = launch();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the pooler, and waits until it has exited. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
