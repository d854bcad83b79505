package dev.casty.benchmarks.subject;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.RunningJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The storage and addresses of one subject, which all its JVMs receive as arguments.
 *
 * @param url the JDBC URL of the subject's schema
 * @param folder the folder for file journals
 * @param ports the cluster port of each node
 */
public record Deployment(Subject subject, String url, Path folder, List<Integer> ports) {
    /** The address that all nodes listen on. */
    public static final String HOST = "127.0.0.1";

    /** The timeout of a call, which must tolerate a cold JVM under full load. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long a cluster tolerates a paused node. Longer than the defaults, because all nodes share a few cores. */
    public static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** Picks free ports, and creates an empty folder inside {@code parent}. */
    public static Deployment create(Subject subject, String url, Path parent) throws IOException {
        // Below the ephemeral range, so that no connection is assigned a node's port while that node is down.
        var ports = ThreadLocalRandom.current()
                .ints(100, 20_000, 30_000)
                .distinct()
                .filter(Deployment::isFree)
                .limit(subject.nodes())
                .boxed()
                .toList();
        return new Deployment(subject, url, Files.createTempDirectory(parent, subject.id()), ports);
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Parses the result of {@link #toArguments}. */
    public static Deployment parse(String... arguments) {
        var ports = Arrays.stream(arguments).skip(3).map(Integer::valueOf).toList();
        return new Deployment(Subject.valueOf(arguments[0]), arguments[1], Path.of(arguments[2]), ports);
    }

    /** Returns the command-line arguments that pass this deployment to a fork. */
    public List<String> toArguments() {
        return Stream.concat(Stream.of(subject, url, folder), ports.stream())
                .map(Object::toString)
                .toList();
    }

    /** Starts a JVM that runs all nodes. Its main class receives {@link #toArguments}. */
    public RunningJvm fork(String purpose, Class<?> program, List<String> jvmOptions, Duration timeout)
            throws IOException {
        var options = Stream.concat(Stream.of("-Xms3g", "-Xmx3g"), jvmOptions.stream())
                .toList();
        return new ForkedJvm(purpose + "-" + subject.id(), options, program, toArguments(), timeout).start();
    }
}
