package dev.casty.testkit;

import dev.casty.Cancellable;
import dev.casty.runtime.dispatch.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The simulation's pending events: steps that are ready to run, and timers ordered by virtual time. Only the thread
 * that holds the scheduler's baton may use it.
 */
final class Agenda {
    private final PriorityQueue<Due> timers = new PriorityQueue<>();
    private final List<Step> ready = new ArrayList<>();
    private long timerCount;
    private long numbers;

    private record Due(long time, long number, @Nullable SimulatedProcess process, Runnable task)
            implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return time == other.time ? Long.compare(number, other.number) : Long.compare(time, other.time);
        }
    }

    /**
     * A step that is ready to run.
     *
     * @param number increases in the order in which steps became ready
     * @param process null if the step belongs to no process
     * @param what a {@link Task} for an actor's turn, or a {@link Runnable} for a callback
     */
    record Step(long number, @Nullable SimulatedProcess process, Object what) {}

    /** Returns the next sequence number, for a step or a thread that has just become ready. */
    long nextNumber() {
        return ++numbers;
    }

    void add(@Nullable SimulatedProcess process, Object what) {
        ready.add(new Step(nextNumber(), process, what));
    }

    Cancellable addAt(long time, @Nullable SimulatedProcess process, Runnable task) {
        var due = new Due(time, timerCount++, process, task);
        timers.add(due);
        return () -> timers.remove(due);
    }

    /** Removes all steps and timers of a process. */
    void forget(SimulatedProcess process) {
        ready.removeIf(each -> each.process() == process);
        timers.removeIf(each -> each.process() == process);
    }

    /** Turns the timers that are due at the given time into ready steps. */
    void reach(long now) {
        for (var due = timers.peek(); due != null && due.time() <= now; due = timers.peek()) {
            timers.remove();
            add(due.process(), due.task());
        }
    }

    /** Returns the time of the next timer, or {@link Long#MAX_VALUE} if there is none. */
    long nextTime() {
        var due = timers.peek();
        return due == null ? Long.MAX_VALUE : due.time();
    }

    int size() {
        return ready.size();
    }

    /** Returns the sequence number of a ready step. The steps are not sorted. */
    long numberOf(int index) {
        return ready.get(index).number();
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
