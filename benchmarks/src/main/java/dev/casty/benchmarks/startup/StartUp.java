package dev.casty.benchmarks.startup;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The timings of one JVM start, measured by the parent process.
 *
 * @param answerMillis the time until the JVM printed its first character
 * @param endMillis the time until the JVM exited
 */
record StartUp(double answerMillis, double endMillis) {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long TIMEOUT_SECONDS = 30;

    /**
     * Runs the program once.
     *
     * @throws IllegalStateException if it failed or hung
     */
    static StartUp of(Program program) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        var process = new ProcessBuilder(program.command())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
        try (var output = process.getInputStream()) {
            int first = output.read();
            long answered = System.nanoTime();
            output.readAllBytes();
            int status = process.waitFor();
            long ended = System.nanoTime();
            if (status != 0 || first != program.answer()) {
                throw new IllegalStateException(
                        "%s ended with status %d and printed %d".formatted(program, status, first));
            }
            return new StartUp((answered - startNanos) / NANOS_PER_MILLI, (ended - startNanos) / NANOS_PER_MILLI);
        }
    }
}
