package dev.casty.benchmarks.postgres;

import dev.casty.benchmarks.fork.Spread;
import java.sql.SQLException;
import java.time.Duration;

/** One implementation of durable writes, measured in turns that are interleaved with those of the others. */
final class Peer {
    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final double TURN_SECONDS = 0.5;

    private final String name;
    private final int step;
    private final Work work;
    private final Spread rates = new Spread();
    /** The number of changes in the next turn. */
    private int size;

    private long changes;
    private long serverNanos;

    /** Performs the given number of changes. */
    interface Work {
        void perform(int changes) throws SQLException;
    }

    /** Creates a peer whose turns perform a multiple of {@code step} changes. */
    Peer(String name, int step, Work work) {
        this.name = name;
        this.step = step;
        this.work = work;
        size = step;
    }

    String name() {
        return name;
    }

    /** Returns the changes per second of each measured turn. */
    Spread rates() {
        return rates;
    }

    /** Returns the CPU microseconds per change in this JVM's child processes, which are the database server. */
    double serverMicros() {
        return serverNanos / NANOS_PER_MICRO / changes;
    }

    /** Runs one measured or warm-up turn, and adjusts the size of the next toward the target duration. */
    void turn(boolean measured) throws SQLException {
        long before = serverNanosSoFar();
        long startNanos = System.nanoTime();
        work.perform(size);
        double rate = size * NANOS / (System.nanoTime() - startNanos);
        if (measured) {
            rates.add(rate);
            changes += size;
            serverNanos += serverNanosSoFar() - before;
        }
        double steps = Math.min(rate * TURN_SECONDS, 2.0 * size) / step;
        size = step * Math.max(1, (int) Math.round(steps));
    }

    private static long serverNanosSoFar() {
        return ProcessHandle.current()
                .descendants()
                .mapToLong(each ->
                        each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }
}
