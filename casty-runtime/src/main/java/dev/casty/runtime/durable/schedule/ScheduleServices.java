package dev.casty.runtime.durable.schedule;

import dev.casty.runtime.actor.event.EventBus;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The services that a system provides to the actors of its schedules. Thread-safe. */
final class ScheduleServices {
    private final DeclaredSchedules declared;
    private final EventBus events;
    private final Map<String, LongAdder> refusals = new ConcurrentHashMap<>();

    ScheduleServices(DeclaredSchedules declared, EventBus events) {
        this.declared = declared;
        this.events = events;
    }

    DeclaredSchedules declared() {
        return declared;
    }

    /** Reports a run that has ended without success. */
    void refused(String name, Instant time, String reason) {
        refusals.computeIfAbsent(name, _ -> new LongAdder()).increment();
        events.warn(
                ScheduleServices.class,
                "The run of the schedule " + name + " for " + time + " is not repeated, because " + reason
                        + ". The schedule continues with its next time");
    }

    long refusals(String name) {
        var count = refusals.get(name);
        return count == null ? 0 : count.sum();
    }
}
