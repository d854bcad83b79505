package dev.casty.testkit.network;

import dev.casty.Cancellable;
import dev.casty.cluster.transport.Loop;
import dev.casty.testkit.scheduler.SimulationScheduler;
import java.util.ArrayDeque;
import java.util.Deque;

/** The event loop of a simulated node, which runs its tasks in order as scheduler steps unless it is paused. */
final class SimulatedLoop implements Loop {
    private final SimulationScheduler scheduler;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean scheduled;
    private boolean running;
    private boolean paused;
    private boolean ended;

    SimulatedLoop(SimulationScheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public void execute(Runnable task) {
        if (!ended) {
            tasks.add(task);
            wake();
        }
    }

    private void wake() {
        if (!scheduled && !paused && !tasks.isEmpty()) {
            scheduled = true;
            scheduler.call(this::step);
        }
    }

    private void step() {
        scheduled = false;
        if (paused) {
            return;
        }
        var task = tasks.poll();
        if (task != null) {
            run(task);
        }
    }

    private void run(Runnable task) {
        running = true;
        try {
            task.run();
        } finally {
            running = false;
            wake();
        }
    }

    /** Runs the task in the current step if the loop is idle, otherwise queues it. Must not be called from a task. */
    void runOrQueue(Runnable task) {
        if (tasks.isEmpty() && !paused && !ended) {
            run(task);
        } else {
            execute(task);
        }
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        return scheduler.scheduleCheck(delayNanos, Long.MAX_VALUE, () -> runOrQueue(task));
    }

    @Override
    public boolean isCurrent() {
        return running;
    }

    @Override
    public long nanoTime() {
        return scheduler.protocolTime();
    }

    void pause(boolean on) {
        paused = on;
        wake();
    }

    void end() {
        ended = true;
        tasks.clear();
    }
}
