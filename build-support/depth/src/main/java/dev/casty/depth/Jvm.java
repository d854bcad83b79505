package dev.casty.depth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that a test runs in a JVM of its own, with settings for a short life that its options can override. */
public record Jvm(String classPath, String mainClass, List<String> options) {
    /** Only ends a hang, so it is long enough for the largest run before a release. */
    private static final long TIMEOUT_MINUTES = 20;

    /** The exit status of a process, and what it has printed to both streams. */
    public record Exit(int status, String output) {
        /** Returns the output, or fails the test with it if the process has failed. */
        public String requireSuccess() {
            assertEquals(0, status, output);
            return output;
        }
    }

    /** Returns a program on the test's class path. */
    public static Jvm of(Class<?> mainClass, String... options) {
        return of(System.getProperty("java.class.path"), mainClass.getName(), options);
    }

    public static Jvm of(String classPath, String mainClass, String... options) {
        return new Jvm(classPath, mainClass, List.of(options));
    }

    public static Jvm of(List<Path> classPath, String mainClass, String... options) {
        return of(
                String.join(
                        File.pathSeparator,
                        classPath.stream().map(Path::toString).toList()),
                mainClass,
                options);
    }

    /** Returns the compiler. In the test's own JVM, it would find this build's processor before a released one. */
    public static Jvm javac() {
        return of("", "com.sun.tools.javac.Main");
    }

    /** Returns a builder for a process that the test controls itself. */
    public ProcessBuilder command(String... arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Runs the program to its end. */
    public Exit run(String... arguments) throws IOException, InterruptedException {
        return run(command(arguments));
    }

    /** Runs any process to its end. Kills it and fails the test if it hangs. */
    public static Exit run(ProcessBuilder command) throws IOException, InterruptedException {
        var log = Files.createTempFile("casty-process", ".log");
        var process =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            boolean hasEnded = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            var output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            assertTrue(hasEnded, () -> "the process did not end: " + output);
            return new Exit(process.exitValue(), output);
        } finally {
            process.destroyForcibly();
            Files.delete(log);
        }
    }
}
