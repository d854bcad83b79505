package dev.casty.runtime.dispatch;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects when handlers occupy all carrier threads, and compensates with workers on platform threads. A handler
 * occupies its carrier during a long computation, file or process I/O, native code and class initialization. Virtual
 * threads are never preempted, and there is one carrier per core. If no worker makes progress while work is waiting,
 * platform threads take over, and the operating system time-slices them.
 *
 * <p>There are then more threads than cores, so each round of compensation waits longer than the last: handlers that
 * compute for a few milliseconds finish sooner in sequence. The wait is short if recent handlers ran for a long time;
 * see {@link RunLengthPredictor}.
 *
 * <p>Blocking is expensive on a platform thread, so the pool returns to virtual threads as soon as probes show that
 * they get carriers again.
 *
 * <p>Used by the {@link WorkerMonitor}'s thread, once per tick.
 */
final class StarvationMonitor {
    /** The number of ticks after which a run counts as occupying its carrier. */
    private static final int HOLDING_TICKS = 10;
    /** Replaces {@link #HOLDING_TICKS} if such runs have recently been long. */
    private static final int HOLDING_LONG_TICKS = 4;
    /** The number of ticks that a woken worker may wait for a carrier. */
    private static final int WAITING_TICKS = 10;
    /** The number of ticks within which a probe runs if there are free carriers. */
    private static final int PROMPT_TICKS = 2;
    /** The number of consecutive prompt probes after which the pool returns to virtual threads. */
    private static final int PROMPT_PROBES = 20;

    /**
     * On a busy machine the monitor itself runs late, so it counts elapsed time, up to this many ticks per call. A
     * longer gap may mean that the whole process was descheduled, and not just its actors.
     */
    private static final int MAX_TICKS_PER_CALL = 4;

    private final WorkerPool pool;
    private final Consumer<Worker> replace;
    private final @Nullable Worker[] seen;
    private final long[] seenRuns;
    private final int[] stalledTicks;

    private final RunLengthPredictor predictor = new RunLengthPredictor();
    private long lastTick = System.nanoTime();
    private volatile boolean probeRan = true;
    private int probeTicks;
    private int promptProbes;

    /**
     * Creates the starvation monitor of a pool.
     *
     * @param replace gives a worker's position to another worker
     */
    StarvationMonitor(WorkerPool pool, Consumer<Worker> replace) {
        this.pool = pool;
        this.replace = replace;
        seen = new Worker[pool.parallelism()];
        seenRuns = new long[seen.length];
        stalledTicks = new int[seen.length];
    }

    void tick() {
        long now = System.nanoTime();
        int elapsedTicks = Math.clamp((now - lastTick) / WorkerMonitor.TICK_NANOS, 1, MAX_TICKS_PER_CALL);
        lastTick = now;
        predictor.tick(elapsedTicks);
        boolean hasWork = pool.hasWork();
        boolean anyProgress = false;
        for (int position = 0; position < seen.length; position++) {
            anyProgress |= makesProgress(position, hasWork, elapsedTicks);
        }
        if (!anyProgress && hasWork) {
            pool.threads().markStarved();
            for (int position = 0; position < seen.length; position++) {
                var worker = pool.activeAt(position);
                predictor.track(worker::runs);
                replace.accept(worker);
            }
        }
        if (pool.threads().isStarved()) {
            pool.wakeIfWorkWaits();
            probe();
        }
    }

    /**
     * Whether the worker at this position is making progress, or may be about to. A worker that is parked while work
     * waits is not, because the worker that was woken instead may have no carrier. A platform thread between runs
     * always counts, because a replacement would not be scheduled any sooner.
     */
    private boolean makesProgress(int position, boolean hasWork, int elapsedTicks) {
        var worker = pool.activeAt(position);
        long runs = worker.runs();
        boolean waitsForSystem = worker.isCompensating() && !WorkerMonitor.isRunning(runs);
        boolean same = !waitsForSystem
                && worker == seen[position]
                && runs == seenRuns[position]
                && (hasWork || !worker.isIdle());
        seen[position] = worker;
        seenRuns[position] = runs;
        stalledTicks[position] = same ? stalledTicks[position] + elapsedTicks : 0;
        return stalledTicks[position] < (WorkerMonitor.isRunning(runs) ? holdingTicks() : WAITING_TICKS);
    }

    private int holdingTicks() {
        return predictor.expectsLongRuns()
                ? HOLDING_LONG_TICKS
                : HOLDING_TICKS * (1 + pool.threads().compensatingCount() / seen.length);
    }

    private void probe() {
        if (!probeRan) {
            probeTicks++;
            return;
        }
        promptProbes = probeTicks <= PROMPT_TICKS ? promptProbes + 1 : 0;
        probeTicks = 0;
        if (promptProbes > PROMPT_PROBES) {
            promptProbes = 0;
            pool.recover();
            return;
        }
        probeRan = false;
        Thread.ofVirtual().start(() -> probeRan = true);
    }
}
