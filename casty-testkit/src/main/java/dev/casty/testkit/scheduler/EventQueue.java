package dev.casty.testkit.scheduler;

import dev.casty.Cancellable;
import dev.casty.runtime.dispatch.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The simulation's pending events: steps that are ready to run, and timers ordered by virtual time. Only the thread
 * that holds the scheduler's baton may use it.
 */
final class EventQueue {
    /** Most timers are timeouts that get canceled, for which a {@code PriorityQueue} would need a linear search. */
    private final TreeSet<Timer> timers = new TreeSet<>();

    private final List<Step> ready = new ArrayList<>();
    private long timerCount;
    private long lastSequence;
    private long lastActivity;

    /** A timer that is due at {@code time}, unless idle time is skipped, which postpones it as far as {@code latest}. */
    private static final class Timer implements Comparable<Timer> {
        private long time;
        private final long latest;
        private final long sequence;
        private final @Nullable SimulatedProcess process;
        private final Runnable task;

        Timer(long time, long latest, long sequence, @Nullable SimulatedProcess process, Runnable task) {
            this.time = time;
            this.latest = latest;
            this.sequence = sequence;
            this.process = process;
            this.task = task;
        }

        @Override
        public int compareTo(Timer other) {
            return time == other.time ? Long.compare(sequence, other.sequence) : Long.compare(time, other.time);
        }
    }

    /**
     * A step that is ready to run.
     *
     * @param sequence increases in the order in which steps became ready
     * @param process null if the step belongs to no process
     * @param work a {@link Task} for an actor's turn, or a {@link Runnable} for a callback
     */
    record Step(long sequence, @Nullable SimulatedProcess process, Object work) {}

    /** Returns the next sequence number, for a step or a thread that has just become ready. */
    long nextSequence() {
        return ++lastSequence;
    }

    void add(@Nullable SimulatedProcess process, Object work) {
        ready.add(new Step(nextSequence(), process, work));
    }

    Cancellable addAt(long time, long latest, @Nullable SimulatedProcess process, Runnable task) {
        var timer = new Timer(time, latest, timerCount++, process, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    /** Removes all steps and timers of a process. */
    void removeAll(SimulatedProcess process) {
        ready.removeIf(each -> each.process() == process);
        timers.removeIf(each -> each.process == process);
    }

    /** Turns the timers that are due at the given time into ready steps. */
    void releaseDueTimers(long now) {
        while (!timers.isEmpty() && timers.first().time <= now) {
            var timer = timers.removeFirst();
            add(timer.process, timer.task);
            if (timer.process != null && timer.time == timer.latest) {
                lastActivity = now;
            }
        }
    }

    /** Returns the time of the next timer, or {@link Long#MAX_VALUE} if there is none. */
    long nextTime() {
        return timers.isEmpty() ? Long.MAX_VALUE : timers.first().time;
    }

    /** Returns when a timer of a process last fired that could not have been postponed. */
    long lastActivity() {
        return lastActivity;
    }

    /** Returns the time that no timer can be postponed beyond. */
    long latestNextTime() {
        long latest = Long.MAX_VALUE;
        for (var timer : timers) {
            latest = Math.min(latest, timer.latest);
        }
        return latest;
    }

    /** Postpones every timer by the given time, or as far as it permits. */
    void postpone(long nanos) {
        var all = List.copyOf(timers);
        timers.clear();
        all.forEach(each -> each.time += Math.min(nanos, each.latest - each.time));
        timers.addAll(all);
    }

    int size() {
        return ready.size();
    }

    /** Returns the sequence number of a ready step. The steps are not sorted. */
    long sequenceAt(int index) {
        return ready.get(index).sequence();
    }

    Step take(int index) {
        var chosen = ready.get(index);
        var last = ready.removeLast();
        if (index < ready.size()) {
            ready.set(index, last);
        }
        return chosen;
    }
}
