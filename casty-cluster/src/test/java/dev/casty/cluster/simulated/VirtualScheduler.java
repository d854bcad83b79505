package dev.casty.cluster.simulated;

import java.util.Comparator;
import java.util.PriorityQueue;

/** A queue of scheduled actions with a virtual clock, which jumps from one action to the next. */
public final class VirtualScheduler {
    private final PriorityQueue<Item> items =
            new PriorityQueue<>(Comparator.comparingLong(Item::at).thenComparingLong(Item::order));
    private long now;
    private long added;

    /** Creates an empty queue. */
    public VirtualScheduler() {}

    private record Item(long at, long order, Runnable action) {}

    /** Returns the nanoseconds since the simulation started. */
    public long now() {
        return now;
    }

    /** Schedules an action after the given delay. */
    public void after(long nanos, Runnable action) {
        items.add(new Item(now + nanos, added++, action));
    }

    /** Runs all actions that are due by the given time. */
    public void runUntil(long time) {
        for (var next = items.peek(); next != null && next.at <= time; next = items.peek()) {
            items.remove();
            now = next.at;
            next.action.run();
        }
        now = time;
    }
}
