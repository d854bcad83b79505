package dev.casty.runtime.time;

import dev.casty.Cancellable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets tasks that are due at almost the same time share a timer. Every actor that can be passivated has an idle
 * timeout, and removing one from a priority queue of a million takes many cache misses. Here, cancelling clears a slot.
 *
 * <p>Unlike {@link TimeoutSweeper}, which suits entries that end within milliseconds, this class does no work while its
 * tasks wait. A task runs up to one tick late, and never early. Thread-safe.
 */
final class CoalescingTimers {
    static final long TICK_NANOS = 20_000_000;

    /** Limits the cleared slots that one remaining task keeps in memory. */
    static final int MAX_GROUP_SIZE = 64;

    private final Clock clock;
    private final Scheduler scheduler;
    private final Consumer<Runnable> runner;

    /** The groups that have free slots, by the tick at whose end they are due. */
    private final Map<Long, Group> open = new HashMap<>();

    /** Creates timers whose tasks are passed to {@code runner}, which must not throw. */
    CoalescingTimers(Clock clock, Scheduler scheduler, Consumer<Runnable> runner) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.runner = runner;
    }

    synchronized Cancellable schedule(long delayNanos, Runnable task) {
        long deadline = clock.nanoTime() + delayNanos;
        long tick = Math.floorDiv(deadline, TICK_NANOS);
        var group = open.get(tick);
        if (group == null) {
            long roundedNanos = delayNanos + TICK_NANOS - Math.floorMod(deadline, TICK_NANOS);
            group = new Group(tick, Math.max(delayNanos, roundedNanos)); // the sum may overflow
            open.put(tick, group);
        }
        return group.add(task);
    }

    private final class Group {
        private final long tick;
        private final List<@Nullable Runnable> tasks = new ArrayList<>(1);
        private final Cancellable timer;
        private int pending;

        Group(long tick, long delayNanos) {
            this.tick = tick;
            timer = scheduler.schedule(delayNanos, this::run);
        }

        Cancellable add(Runnable task) {
            int slot = tasks.size();
            tasks.add(task);
            pending++;
            if (tasks.size() == MAX_GROUP_SIZE) {
                close();
            }
            return () -> remove(slot);
        }

        private void run() {
            int size = close();
            for (int slot = 0; slot < size; slot++) {
                var task = remove(slot);
                if (task != null) {
                    runner.accept(task);
                }
            }
        }

        /** Prevents further additions, and returns the number of slots. */
        private int close() {
            synchronized (CoalescingTimers.this) {
                open.remove(tick, this);
                return tasks.size();
            }
        }

        private @Nullable Runnable remove(int slot) {
            synchronized (CoalescingTimers.this) {
                var task = tasks.set(slot, null);
                if (task != null && --pending == 0) {
                    close();
                    timer.cancel();
                }
                return task;
            }
        }
    }
}
