package dev.casty.testkit;

import dev.casty.SystemEvent;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.scheduler.SimulationScheduler;
import org.jspecify.annotations.Nullable;

/** Collects a simulated system's events, such as failures, restarts and dead letters, for assertions. */
final class EventInbox extends Inbox<SystemEvent> implements SystemListener {
    EventInbox(SimulationScheduler scheduler) {
        super(scheduler);
    }

    @Override
    String name() {
        return "the test";
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        add(event);
    }
}
