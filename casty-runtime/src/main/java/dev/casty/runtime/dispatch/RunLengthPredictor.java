package dev.casty.runtime.dispatch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Predicts, from recent history, whether handlers that monopolize a core will run for a long time. Handlers that
 * compute for a few milliseconds finish sooner if they run in sequence, but other actors should not wait behind
 * handlers that compute for seconds.
 *
 * <p>Used by the {@link WorkerMonitor}'s thread, once per tick.
 */
final class RunLengthPredictor {
    /** The number of ticks from which a run counts as long. */
    static final int LONG_TICKS = 100;

    private final List<TrackedRun> tracked = new ArrayList<>();
    private int ticks;
    private boolean expectsLongRuns;

    private record TrackedRun(LongSupplier runs, long run, int since) {}

    /** Starts tracking the current run of a worker that is being replaced, given the worker's run counter. */
    void track(LongSupplier runs) {
        long run = runs.getAsLong();
        if (WorkerMonitor.isRunning(run)) {
            tracked.add(new TrackedRun(runs, run, ticks));
        }
    }

    /** Advances time by this many ticks. */
    void tick(int elapsedTicks) {
        ticks += elapsedTicks;
        tracked.removeIf(this::classify);
    }

    private boolean classify(TrackedRun run) {
        boolean isOver = run.runs.getAsLong() != run.run;
        boolean isLong = ticks - run.since >= LONG_TICKS;
        if (isOver || isLong) {
            expectsLongRuns = isLong;
        }
        return isOver || isLong;
    }

    /** Whether the most recently classified run was long. */
    boolean expectsLongRuns() {
        return expectsLongRuns;
    }
}
