package dev.casty.cluster.simulated;

import dev.casty.Cancellable;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;

/** A node's event loop in virtual time, which can be paused or terminated. */
public final class SimulatedLoop implements Loop {
    private final VirtualScheduler scheduler;
    private long slept;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean running;
    private boolean paused;
    private boolean ended;

    /** Creates a running loop. */
    public SimulatedLoop(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public void execute(Runnable task) {
        if (!ended) {
            tasks.add(task);
            drain();
        }
    }

    private void drain() {
        if (running || paused) {
            return;
        }
        running = true;
        try {
            for (var task = tasks.poll(); task != null && !ended; task = tasks.poll()) {
                task.run();
            }
        } finally {
            running = false;
        }
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        var cancelled = new AtomicBoolean();
        scheduler.after(
                delayNanos,
                () -> execute(() -> {
                    if (!cancelled.get()) {
                        task.run();
                    }
                }));
        return () -> cancelled.set(true);
    }

    @Override
    public boolean isCurrent() {
        return running;
    }

    @Override
    public long nanoTime() {
        return scheduler.now();
    }

    @Override
    public long suspendedNanos() {
        return slept;
    }

    /** Simulates a suspended machine, for a duration measured by the other nodes' clocks. */
    public void sleep(long nanos) {
        slept += nanos;
    }

    /** Pauses or resumes the loop. */
    public void pause(boolean on) {
        paused = on;
        if (!on) {
            drain();
        }
    }

    /** Returns whether the loop is paused. */
    public boolean isPaused() {
        return paused;
    }

    /** Terminates the loop, and discards its pending tasks. */
    public void end() {
        ended = true;
        tasks.clear();
    }
}
