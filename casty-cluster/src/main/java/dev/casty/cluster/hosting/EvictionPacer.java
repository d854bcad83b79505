package dev.casty.cluster.hosting;

import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntSupplier;

/**
 * Limits how many actors are being stopped at once. If all actors of a large node stopped together, their turns would
 * queue ahead of every message, and their notifications ahead of the lease renewal. Only the actors that a step still
 * waits for count, so a blocked handler doesn't hold up other shards. Confined to the event loop.
 */
final class EvictionPacer {
    static final int MAX_ACTORS = 5_000;
    private static final long BUSY_POLL_NANOS = 5_000_000;
    private static final long IDLE_POLL_NANOS = 100_000_000;
    /** Steps that make no progress for this long are waiting rather than working, and no longer count. */
    private static final long STALL_NANOS = 1_000_000_000;

    private final Loop loop;
    private final Queue<Step> queued = new ArrayDeque<>();
    private final List<Step> running = new ArrayList<>();
    private int actorsInProgress;
    private long lastProgressNanos;
    private boolean isPollScheduled;

    private record Step(int actors, Runnable start, IntSupplier remaining) {}

    EvictionPacer(Loop loop) {
        this.loop = loop;
    }

    /**
     * Starts a step as soon as there is capacity, which may be immediately.
     *
     * @param actors the number of actors that it involves
     * @param remaining returns how many of them it still waits for; the step has ended once that is zero
     */
    void submit(int actors, Runnable start, IntSupplier remaining) {
        queued.add(new Step(actors, start, remaining));
        startQueued();
    }

    private void startQueued() {
        while (actorsInProgress < MAX_ACTORS && !queued.isEmpty()) {
            var step = queued.remove();
            actorsInProgress += step.actors();
            running.add(step);
            lastProgressNanos = loop.nanoTime();
            step.start().run();
        }
        if (!isPollScheduled && !running.isEmpty()) {
            isPollScheduled = true;
            loop.schedule(queued.isEmpty() ? IDLE_POLL_NANOS : BUSY_POLL_NANOS, this::poll);
        }
    }

    private void poll() {
        isPollScheduled = false;
        int before = actorsInProgress;
        actorsInProgress = 0;
        running.removeIf(step -> {
            int remaining = step.remaining().getAsInt();
            actorsInProgress += remaining;
            return remaining == 0;
        });
        if (actorsInProgress != before) {
            lastProgressNanos = loop.nanoTime();
        } else if (loop.nanoTime() - lastProgressNanos > STALL_NANOS) {
            running.clear();
            actorsInProgress = 0;
        }
        startQueued();
    }
}
