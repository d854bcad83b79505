package dev.casty.runtime.cell.budget;

import dev.casty.runtime.time.LoadWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The activations that wait for room in the budget, in their order of arrival, and those that are loading their state.
 * A journal doesn't tell the size of a state in advance, so a load reserves the average of its class. Not thread-safe.
 */
final class ActivationQueue {
    /** The number of loads at a time until the first actor of a class has shown its size. */
    private static final int MAX_BLIND_LOADS = 32;

    /** The average follows roughly this many of the latest sizes. */
    private static final int AVERAGE_WINDOW = 8;

    private static final int MAX_URGENCY_CHECKS = 2_000;

    private final Segment waiting = new Segment();
    private final Segment loading = new Segment();
    private final LoadWindow window = new LoadWindow();
    private final Map<Class<?>, Long> averageBytes = new HashMap<>();

    /** The position at which {@link #urgent} continues. */
    private @Nullable Resident unchecked;

    void add(Resident resident, long nowNanos) {
        if (loading.isEmpty() && waiting.isEmpty()) {
            window.reset();
        }
        window.requested(loading.count(), nowNanos);
        waiting.addLast(resident, nowNanos);
    }

    /** Whether the journal has as many loads as it can complete in time. */
    boolean isOverloaded() {
        return window.isFull(loading.count());
    }

    /** See {@link LoadWindow#requiredNanos}. */
    long requiredNanos() {
        return window.requiredNanos();
    }

    /** Whether one more load may start even without room, so that the queue never stops. */
    boolean mayExceedRoom(long nowNanos) {
        return !isOverloaded() || window.isStalled(nowNanos);
    }

    @Nullable
    Resident first() {
        return waiting.first();
    }

    int waitingCount() {
        return waiting.count();
    }

    long reservedBytes() {
        return loading.bytes();
    }

    boolean hasLoads() {
        return !loading.isEmpty();
    }

    boolean fits(Resident resident, long freeBytes) {
        var average = averageBytes.get(resident.actorClass());
        return average == null ? freeBytes > 0 && loading.count() < MAX_BLIND_LOADS : average <= freeBytes;
    }

    void admit(Resident resident, long nowNanos) {
        if (unchecked == resident) {
            unchecked = resident.next;
        }
        loading.addLast(resident, nowNanos);
        Segment.resize(resident, averageBytes.getOrDefault(resident.actorClass(), 0L));
    }

    /** Notes a resident's size, and returns whether that is the result of its load. */
    boolean completesLoad(Resident resident, long nowNanos) {
        if (resident.segment != loading) {
            return false;
        }
        window.completed(nowNanos - resident.sinceNanos, resident.timeoutNanos(), loading.count(), nowNanos);
        // A small one may be a new actor that is about to grow, so only a departure lowers the average.
        if (resident.bytes >= averageBytes.getOrDefault(resident.actorClass(), 0L)) {
            addToAverage(resident);
        }
        return true;
    }

    /** Notes the size of an actor that has been loaded or is leaving memory. */
    void addToAverage(Resident resident) {
        averageBytes.merge(
                resident.actorClass(), resident.bytes, (average, next) -> average + (next - average) / AVERAGE_WINDOW);
    }

    /** Returns activations that must not wait any longer. A long queue is checked over several calls. */
    List<Resident> urgent(long nowNanos) {
        var urgent = new ArrayList<Resident>();
        var next = unchecked == null ? waiting.first() : unchecked;
        for (int checks = 0; next != null && checks < MAX_URGENCY_CHECKS; checks++, next = next.next) {
            if (next.isUrgent(nowNanos - next.sinceNanos, isOverloaded())) {
                urgent.add(next);
            }
        }
        unchecked = next;
        return urgent;
    }
}
