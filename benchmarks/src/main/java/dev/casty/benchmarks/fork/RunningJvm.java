package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A started fork, which works until it exits or waits for a command from the harness. Its output is logged in
 * {@link Folders#output}, which also preserves the readings of a fork that fails later. Not thread-safe.
 */
public final class RunningJvm implements AutoCloseable {
    private static final String END_OF_OUTPUT = "";
    private static final long DUMP_SECONDS = 10;
    private static final int QUOTED_LOG_LINES = 20;

    private final ForkedJvm fork;
    private final Path log;
    private final Process process;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private volatile boolean settled = true;
    private boolean exited;

    RunningJvm(ForkedJvm fork, List<String> command) throws IOException {
        this.fork = fork;
        log = Files.writeString(Folders.output().resolve(fork.name() + ".log"), "");
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Thread.ofPlatform().daemon().name(fork.name()).start(this::readOutput);
    }

    private void readOutput() {
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                if (line.equals(ParentJvm.WAITING)) {
                    lines.add(line);
                } else if (line.equals(ParentJvm.SETTLED) || line.equals(ParentJvm.UNSETTLED)) {
                    settled = line.equals(ParentJvm.SETTLED);
                } else {
                    Files.writeString(log, line + "\n", StandardOpenOption.APPEND);
                    if (line.startsWith(Reading.PREFIX)) {
                        lines.add(line);
                    }
                }
            }
        } catch (IOException e) {
            System.out.println(fork.name() + ": can't copy its output: " + e);
        } finally {
            lines.add(END_OF_OUTPUT);
        }
    }

    /** Sends a command to the waiting fork, and then behaves like {@link #await}. */
    public Outcome.Measured call(Object... words) throws IOException, InterruptedException {
        var input = process.outputWriter(StandardCharsets.UTF_8);
        input.write(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n")));
        input.flush();
        return await();
    }

    /**
     * Blocks until the fork waits or exits, and returns the readings that it has printed meanwhile.
     *
     * @throws IOException if the fork fails or exceeds its timeout
     */
    public Outcome.Measured await() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + fork.timeout().toNanos();
        var readings = new ArrayList<Reading>();
        while (true) {
            var line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw timedOut();
            }
            if (line.equals(END_OF_OUTPUT)) {
                checkExit();
            }
            if (!line.startsWith(Reading.PREFIX)) {
                return new Outcome.Measured(readings, settled);
            }
            readings.add(Reading.parse(line));
        }
    }

    /** Lets the waiting fork exit normally, and blocks until it has. */
    public void finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        await();
    }

    /** Starts measuring the CPU time of the harness's other forks. */
    public CpuTimer startCpuTimerOfOthers() {
        var command = process.info().command();
        var others = ProcessHandle.current()
                .children()
                .filter(each ->
                        each.pid() != process.pid() && each.info().command().equals(command))
                .toList();
        return new CpuTimer(others::stream);
    }

    boolean hasExited() {
        return exited;
    }

    private void checkExit() throws IOException, InterruptedException {
        if (!process.waitFor(fork.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
            throw timedOut();
        }
        exited = true;
        if (process.exitValue() != 0) {
            try (var logged = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                var start = logged.filter(line -> !line.startsWith(Reading.PREFIX))
                        .limit(QUOTED_LOG_LINES)
                        .collect(Collectors.joining("\n"));
                throw new IOException(
                        "failed with status %d; %s begins:\n%s".formatted(process.exitValue(), log, start));
            }
        }
    }

    /** Uses {@code Thread.dump_to_file}, because that dump includes virtual threads. */
    private IOException timedOut() throws IOException, InterruptedException {
        var file = Folders.output().resolve("hung-" + fork.name() + ".txt").toString();
        var dump = new ProcessBuilder(
                        ForkedJvm.tool("jcmd"), Long.toString(process.pid()), "Thread.dump_to_file", "-overwrite", file)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!dump.waitFor(DUMP_SECONDS, TimeUnit.SECONDS)) {
            dump.destroyForcibly();
        }
        return new IOException("timed out after " + fork.timeout().toSeconds() + " s; see the thread dump in " + file);
    }

    /** Kills the fork and the processes that it has started. */
    @Override
    public void close() {
        if (process.isAlive()) {
            var descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }
}
