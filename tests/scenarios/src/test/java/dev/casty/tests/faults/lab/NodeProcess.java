package dev.casty.tests.faults.lab;

import dev.casty.depth.Jvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A JVM on a host of a lab, which logs lines to a file and reads commands from standard input. It should exit at the
 * end of its input, so that no process is left behind.
 */
public final class NodeProcess implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 40;
    private static final int MAX_READ_BYTES = 1 << 20;

    private final int number;
    private final Process process;
    private final PrintWriter input;
    private final RandomAccessFile log;
    private final StringBuilder partialLine = new StringBuilder();

    private NodeProcess(int number, Process process, Path log) throws IOException {
        this.number = number;
        this.process = process;
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        this.log = new RandomAccessFile(log.toFile(), "r");
    }

    static NodeProcess start(Lab lab, int number, Path log, Site.Program program, List<String> arguments) {
        var command = new ArrayList<>(lab.launcher(number));
        var depth = "-Dcasty.depth=" + System.getProperty("casty.depth", "quick");
        var options = new ArrayList<>(List.of("-Xmx192m", "-Dmsgpack.universal-buffer=true", depth));
        options.addAll(program.options(number));
        var jvm = Jvm.of(program.classPath(), program.main().getName(), options.toArray(String[]::new));
        command.addAll(jvm.command().command());
        command.addAll(arguments);
        try {
            var process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            return new NodeProcess(number, process, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The number of its host. */
    public int number() {
        return number;
    }

    /** Writes a line to the process's standard input. */
    public void sendCommand(String line) {
        input.println(line);
    }

    /** Returns the lines written since the previous call. An incomplete line is held back until it is complete. */
    List<String> newLines() {
        var lines = new ArrayList<String>();
        try {
            var bytes = new byte[(int) Math.min(MAX_READ_BYTES, log.length() - log.getFilePointer())];
            log.readFully(bytes);
            partialLine.append(new String(bytes, StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int from = 0;
        for (int end = partialLine.indexOf("\n"); end >= 0; end = partialLine.indexOf("\n", from)) {
            lines.add(partialLine.substring(from, end));
            from = end + 1;
        }
        partialLine.delete(0, from);
        return lines;
    }

    /** Throws if the process has exited unexpectedly. */
    void requireAlive() {
        if (!process.isAlive()) {
            throw new IllegalStateException("node " + number + " has ended by itself, with " + process.exitValue());
        }
    }

    void pause() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        Command.run("kill -" + name + " " + process.pid());
    }

    /** Kills the process like {@code kill -9} and waits for it to exit. */
    void kill() {
        process.destroyForcibly();
        await();
    }

    private boolean await() {
        try {
            return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Asks the process to exit, and kills it if it doesn't. */
    @Override
    public void close() {
        if (process.isAlive()) {
            resume();
            input.close();
            if (!await()) {
                kill();
            }
        }
    }
}
