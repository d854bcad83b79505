package dev.casty.cluster.hosting;

import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Limits how many actors are being evicted at once. If all actors of a large node stopped together, their turns would
 * queue ahead of every message, and their notifications ahead of the lease renewal. Confined to the event loop.
 */
final class EvictionPacer {
    static final int MAX_ACTORS = 20_000;
    /** A step counts for at most this long, so that a blocked handler doesn't hold up other shards. */
    static final long MAX_STEP_NANOS = 500_000_000;

    private final Loop loop;
    private final Queue<Step> queued = new ArrayDeque<>();
    private int actorsInProgress;

    EvictionPacer(Loop loop) {
        this.loop = loop;
    }

    /** Runs a step that involves this many actors once there is capacity. It gets a callback to report its end. */
    void submit(int actors, Consumer<Runnable> step) {
        queued.add(new Step(actors, step));
        startQueued();
    }

    private void startQueued() {
        while (actorsInProgress < MAX_ACTORS && !queued.isEmpty()) {
            queued.remove().start();
        }
    }

    private final class Step {
        private final int actors;
        private final Consumer<Runnable> task;
        private boolean hasEnded;

        Step(int actors, Consumer<Runnable> task) {
            this.actors = actors;
            this.task = task;
        }

        void start() {
            actorsInProgress += actors;
            loop.schedule(MAX_STEP_NANOS, this::end);
            task.accept(this::end);
        }

        private void end() {
            if (!hasEnded) {
                hasEnded = true;
                actorsInProgress -= actors;
                if (!queued.isEmpty()) {
                    loop.execute(EvictionPacer.this::startQueued);
                }
            }
        }
    }
}
