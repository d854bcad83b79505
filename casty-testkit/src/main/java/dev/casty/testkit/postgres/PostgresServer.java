package dev.casty.testkit.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A temporary PostgreSQL server for a test, which listens on a free loopback port and keeps its files in a temporary
 * directory. The test can kill, pause and restart it to inject faults. This class is not thread-safe.
 *
 * <p>The port is reserved until {@link #close}, so no other {@code PostgresServer} on the machine takes it while this
 * one is starting or down.
 *
 * <p>The server runs with {@code fsync=off} unless it is started with {@code fsync=on}. Committed transactions
 * therefore survive {@link #kill}, but not a crash of the machine.
 *
 * <p>It uses the locally installed binaries, from the {@code PATH} or from Debian's {@code /usr/lib/postgresql}. A
 * POSIX system is required. If the JVM runs as root, the server runs as the user {@code postgres} or {@code nobody},
 * through {@code setpriv}.
 *
 * @since 0.1.0
 */
public final class PostgresServer implements AutoCloseable {
    /** A message that explains how to install PostgreSQL, for use as the reason for skipping a test. */
    public static final String MISSING =
            "PostgreSQL is not installed. Put its programs on the PATH: with \"apt-get install postgresql\" on Debian,"
                    + " or \"micromamba create -c conda-forge postgresql\" anywhere";

    private static final int TIMEOUT_SECONDS = 60;
    /** PostgreSQL does not run as root. */
    private static final List<String> UNPRIVILEGED_USERS = List.of("postgres", "nobody");

    private final Path binaries;
    private final Path directory;
    private final ReservedPort port;
    private final List<String> settings;
    private @Nullable Process process;

    private PostgresServer(Path binaries, Path directory, ReservedPort port, List<String> settings) {
        this.binaries = binaries;
        this.directory = directory;
        this.port = port;
        this.settings = settings;
    }

    /** Returns whether the PostgreSQL binaries {@code initdb} and {@code postgres} are installed. */
    public static boolean isInstalled() {
        return PostgresBinaries.directory().isPresent();
    }

    /**
     * Starts a server with a new, empty database, and blocks until it accepts connections. A shutdown hook kills the
     * server if it is still running when the JVM exits.
     *
     * @param settings server parameters, such as {@code max_connections=20}
     * @throws IllegalStateException if PostgreSQL is not installed, fails to start, or isn't ready within 60 s
     */
    public static PostgresServer start(String... settings) {
        var binaries = PostgresBinaries.directory().orElseThrow(() -> new IllegalStateException(MISSING));
        var server = create(binaries, List.of(settings));
        server.execute(
                "initdb", "-D", server.data(), "-U", "casty", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync");
        server.startAgain();
        return server;
    }

    private static PostgresServer create(Path binaries, List<String> settings) {
        try {
            var directory = Files.createTempDirectory("casty-postgres");
            if (isRoot()) {
                var users = directory.getFileSystem().getUserPrincipalLookupService();
                Files.setOwner(directory, users.lookupPrincipalByName(user()));
            }
            var server = new PostgresServer(binaries, directory, ReservedPort.any(), settings);
            Runtime.getRuntime().addShutdownHook(new Thread(server::kill));
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a second server with the same settings as a streaming standby of this one, and waits until it accepts
     * connections. Replication is asynchronous unless the settings include {@code synchronous_standby_names=*}.
     */
    public PostgresServer startStandby() {
        var standby = create(binaries, settings);
        standby.follow(this);
        return standby;
    }

    /** Kills this server if running, discards its data, and restarts it on its port as the primary's standby. */
    public void follow(PostgresServer primary) {
        kill();
        delete(Path.of(data()));
        var source = "host=127.0.0.1 port=" + primary.port.number() + " user=casty";
        execute("pg_basebackup", "-d", source, "-D", data(), "--write-recovery-conf", "--checkpoint=fast", "--no-sync");
        startAgain();
    }

    /** Promotes this standby to a primary, and waits until it accepts writes. */
    public void promote() {
        execute("pg_ctl", "promote", "-D", data(), "--wait");
    }

    private void execute(String program, String... arguments) {
        try {
            if (await(run(program, arguments)) != 0) {
                throw new IllegalStateException(program + " failed: " + log());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String data() {
        return directory.resolve("data").toString();
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static String user() throws IOException {
        var known = Files.readString(Path.of("/etc/passwd"));
        return UNPRIVILEGED_USERS.stream()
                .filter(each -> known.lines().anyMatch(line -> line.startsWith(each + ":")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "PostgreSQL can't run as root, and this machine has none of the users " + UNPRIVILEGED_USERS));
    }

    private Process run(String program, String... arguments) throws IOException {
        var command = new ArrayList<String>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=" + user(), "--clear-groups"));
        }
        // The PATH may have links to only some of the programs.
        command.add(binaries.resolve("postgres")
                .toRealPath()
                .resolveSibling(program)
                .toString());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
    }

    private Path logFile() {
        return directory.resolve("log");
    }

    private String log() throws IOException {
        return Files.readString(logFile());
    }

    /**
     * Restarts the server after {@link #stop} or {@link #kill}, with the same port, data and settings. Blocks until it
     * accepts connections.
     *
     * @throws IllegalStateException if the server fails to start, or isn't ready within 60 s
     */
    public void startAgain() {
        try {
            var arguments = new ArrayList<>(
                    List.of("-D", data(), "-p", "" + port.number(), "-h", "127.0.0.1", "-k", "", "-c", "fsync=off"));
            settings.forEach(each -> arguments.addAll(List.of("-c", each)));
            var started = run("postgres", arguments.toArray(String[]::new));
            process = started;
            awaitReady(started);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Polls the last line of {@code postmaster.pid}, which reports readiness after crash recovery too. */
    private void awaitReady(Process started) throws IOException {
        var state = Path.of(data(), "postmaster.pid");
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!isReady(state, started.pid())) {
            if (!started.isAlive() || System.nanoTime() - end > 0) {
                throw new IllegalStateException("PostgreSQL failed to start: " + log());
            }
            sleep();
        }
    }

    private static boolean isReady(Path state, long pid) throws IOException {
        try {
            var lines = Files.readAllLines(state);
            return lines.size() >= 8
                    && lines.getFirst().equals("" + pid)
                    && lines.getLast().startsWith("ready");
        } catch (NoSuchFileException _) {
            return false; // the file is also missing briefly while the server replaces a stale one
        }
    }

    private static void sleep() {
        try {
            Thread.sleep(10);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for PostgreSQL to start or stop", e);
        }
    }

    /** Returns the JDBC URL of the database. It includes the user, who needs no password. */
    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port.number() + "/postgres?user=casty";
    }

    /** Kills the server and its child processes with {@code SIGKILL}, and blocks until they have exited. */
    public void kill() {
        pause(); // otherwise it could fork a child that survives, and holds resources that the next server needs
        end("KILL");
    }

    /** Shuts the server down cleanly, disconnecting all clients, and blocks until it has exited. */
    public void stop() {
        end("INT");
    }

    /** Suspends the server's processes with {@code SIGSTOP} until {@link #resume}. Connections stay open, but hang. */
    public void pause() {
        signal("STOP");
    }

    /** Resumes the server's processes after {@link #pause}. */
    public void resume() {
        signal("CONT");
    }

    private void end(String signal) {
        var running = process;
        if (running != null) {
            var all = running.descendants().toList();
            signal(signal);
            await(running);
            // The child processes hold resources that the next server needs.
            while (all.stream().anyMatch(ProcessHandle::isAlive)) {
                sleep();
            }
            process = null;
        }
    }

    /** Signals the server and its child processes. {@code INT} goes only to the server, which stops its children. */
    private void signal(String name) {
        Optional.ofNullable(process).ifPresent(running -> {
            var all = new ArrayList<>(List.of("kill", "-" + name, "" + running.pid()));
            if (!name.equals("INT")) {
                running.descendants().forEach(each -> all.add("" + each.pid()));
            }
            try {
                await(new ProcessBuilder(all).redirectErrorStream(true).start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static int await(Process child) {
        try {
            if (!child.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(child.info() + " did not exit within " + TIMEOUT_SECONDS + " s");
            }
            return child.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a PostgreSQL process to exit", e);
        }
    }

    /** Kills the server, releases its port and deletes its files. */
    @Override
    public void close() {
        kill();
        port.close();
        delete(directory);
    }

    private static void delete(Path tree) {
        if (Files.notExists(tree)) {
            return;
        }
        try (var files = Files.walk(tree)) {
            for (var each : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
