package casty.samples.checkout;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Runs a shop in a child process, and kills it during startup or while it processes orders. */
final class ShopProcess {
    private static final int WAIT_MILLIS = 20;
    private static final Duration ORDER_TIMEOUT = Duration.ofMinutes(2);

    private final Class<?> program;
    private final Path journal;
    private final int mostMillis;
    private final List<String> more;
    private final Set<Integer> accepted = new HashSet<>();
    private int next;

    /**
     * Prepares to run the given main class, with its journal in the given directory.
     *
     * @param first the first customer number
     * @param mostMillis the maximum time for which the process keeps running after it has accepted an order
     * @param more additional command-line arguments
     */
    ShopProcess(Class<?> program, Path journal, int first, int mostMillis, List<String> more) {
        this.program = program;
        this.journal = journal;
        this.mostMillis = mostMillis;
        this.more = more;
        next = first;
    }

    /** Returns the customers whose orders were accepted. */
    Set<Integer> accepted() {
        return accepted;
    }

    /** Returns the next unused customer number. */
    int next() {
        return next;
    }

    private List<String> command() {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-D" + Bank.ADDRESS_PROPERTY + "=" + System.getProperty(Bank.ADDRESS_PROPERTY),
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                journal.toString(),
                Integer.toString(next)));
        command.addAll(more);
        return command;
    }

    void runAndKill() throws IOException, InterruptedException {
        var process = new ProcessBuilder(command())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            if (lines.readLine() == null) {
                throw new IOException("the shop has not opened");
            }
            if (accepted.isEmpty() || ThreadLocalRandom.current().nextInt(4) > 0) { // else kill it during startup
                awaitOrder(lines);
            }
            Thread.sleep(ThreadLocalRandom.current().nextInt(mostMillis));
            if (!process.isAlive()) {
                throw new IOException("the shop has ended by itself");
            }
            process.toHandle().destroyForcibly(); // kill -9, but keep its output readable
            lines.lines().forEach(this::record);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Waits for an accepted order, but not forever: a node without its peers accepts none. */
    private void awaitOrder(BufferedReader lines) throws IOException, InterruptedException {
        int before = accepted.size();
        long start = System.nanoTime();
        while (accepted.size() == before && System.nanoTime() - start < ORDER_TIMEOUT.toNanos()) {
            if (lines.ready()) {
                record(lines.readLine());
            } else {
                Thread.sleep(WAIT_MILLIS);
            }
        }
    }

    /** Never reuses a customer number, because its cart may have been deleted and would accept a second order. */
    private void record(String line) {
        int customer = Integer.parseInt(line.substring(line.indexOf(' ') + 1));
        next = customer + 3;
        if (line.startsWith("accepted")) {
            accepted.add(customer);
        }
    }
}
