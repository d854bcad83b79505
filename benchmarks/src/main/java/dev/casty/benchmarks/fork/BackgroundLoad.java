package dev.casty.benchmarks.fork;

import java.time.Duration;

/** Observes the CPU usage of the harness's child processes, which are the forks and the database, between rounds. */
public final class BackgroundLoad {
    private static final Duration SAMPLE = Duration.ofMillis(100);
    private static final int MAX_SAMPLES = 5;
    private static final double QUIET_CORES = 0.35;

    private BackgroundLoad() {}

    /**
     * Waits briefly for work that the last round has left behind, such as compilation and garbage collection.
     *
     * @return the number of cores that are still in use
     */
    public static double awaitQuiet() throws InterruptedException {
        double cores = cores(SAMPLE);
        for (int i = 1; i < MAX_SAMPLES && cores >= QUIET_CORES; i++) {
            cores = cores(SAMPLE);
        }
        return cores;
    }

    /** Returns the average number of cores that the processes use during this time. */
    private static double cores(Duration time) throws InterruptedException {
        var timer = new CpuTimer(ProcessHandle.current()::descendants);
        Thread.sleep(time);
        return timer.elapsedNanos() / (double) time.toNanos();
    }
}
