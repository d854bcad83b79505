package dev.casty.benchmarks.fork;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A child JVM that runs one measurement on this JVM's class path.
 *
 * @param name the name used in output and file names, such as {@code "ring-casty-1"}
 * @param options the JVM options, such as {@code "-Xmx2g"}
 * @param program the main class, which must print at least one {@link Reading}
 * @param arguments the program's arguments
 * @param timeout the time after which the JVM is killed and a thread dump is written to {@code target/}
 */
public record ForkedJvm(String name, List<String> options, Class<?> program, List<String> arguments, Duration timeout) {
    private static final long DUMP_SECONDS = 10;

    /** Starts the JVM and waits until it exits or times out. */
    public Outcome run() throws IOException, InterruptedException {
        var output = Files.createTempFile("casty-fork", ".txt");
        try {
            var process = new ProcessBuilder(command())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    return new Outcome.Failed("hung, its threads are in " + dumpThreads(process.pid()));
                }
            } finally {
                process.destroyForcibly().waitFor();
            }
            return outcome(process.exitValue(), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }

    private static Outcome outcome(int status, String output) {
        var readings = Reading.parseAll(output);
        if (status != 0 || readings.isEmpty()) {
            return new Outcome.Failed("failed with status " + status + ":\n" + output);
        }
        return new Outcome.Measured(readings);
    }

    private List<String> command() {
        var command = new ArrayList<String>();
        command.add(tool("java"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(arguments);
        return command;
    }

    /** Uses {@code Thread.dump_to_file}, because that dump includes virtual threads. */
    private Path dumpThreads(long process) throws IOException, InterruptedException {
        var folder = Files.createDirectories(Path.of("target")).toAbsolutePath();
        var file = folder.resolve("hung-" + name + ".txt");
        var dump = new ProcessBuilder(
                        tool("jcmd"), Long.toString(process), "Thread.dump_to_file", "-overwrite", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!dump.waitFor(DUMP_SECONDS, TimeUnit.SECONDS)) {
            dump.destroyForcibly();
        }
        return file;
    }

    /** Returns the path of a tool in the running JDK. */
    public static String tool(String name) {
        return System.getProperty("java.home") + File.separator + "bin" + File.separator + name;
    }
}
