package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.fork.ForkedJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The remote JVM that a fork sends messages to. It exits when its standard input is closed. */
final class OtherProcess implements AutoCloseable {
    private static final String READY = "READY ";

    private final Process process;
    private final String address;

    /** Starts a server of the given kind and waits until it is listening. */
    OtherProcess(ServerKind server, String heap, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                ForkedJvm.tool("java"),
                ForkedJvm.OPEN_UNSAFE,
                "-Xmx" + heap,
                "-cp",
                System.getProperty("java.class.path"),
                OtherProcess.class.getName(),
                server.name()));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        address = awaitReady();
    }

    private String awaitReady() throws IOException {
        var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(READY)) {
                return line.substring(READY.length());
            }
        }
        throw new IOException("the other process has ended before it was ready");
    }

    /** Returns the address that the server listens on. */
    String address() {
        return address;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** The entry point of the remote JVM. */
    public static void main(String[] args) throws Exception {
        System.out.println(READY + ServerKind.valueOf(args[0]).listen(Arrays.copyOfRange(args, 1, args.length)));
        while (System.in.read() >= 0) {
            // The parent process is still alive.
        }
        Runtime.getRuntime().halt(0);
    }
}
