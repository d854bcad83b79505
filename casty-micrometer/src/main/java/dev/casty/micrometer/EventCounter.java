package dev.casty.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

/** The counters that a listener increments. */
enum EventCounter {
    STARTS("casty.actor.starts", "starts", "Starts of actors, including restarts and activations."),
    PASSIVATIONS("casty.actor.passivations", "passivations", "Idle actors that were removed from memory."),
    FAILURES("casty.actor.failures", "failures", "Failures of handlers, hooks and constructors."),
    ALL_FAILURES("casty.actor.failures.all", "", "Failures of any exception and message, counted from zero."),
    RESTARTS("casty.actor.restarts", "restarts", "Restarts of actors after a failure."),
    GIVE_UPS("casty.actor.giveups", "actors", "Actors that supervision has stopped permanently."),
    DEAD_LETTERS("casty.dead.letters", "messages", "Messages that could not be handled."),
    UNHANDLED("casty.unhandled", "messages", "Messages for which the actor's behavior had no handler."),
    LONG_HANDLERS("casty.handler.long", "seconds", "Seconds spent in handlers that run for longer than one second."),
    TIMEOUTS("casty.ask.timeouts", "asks", "Asks that timed out."),
    LOST_LINKS("casty.cluster.links.lost", "nodes", "Nodes that have left or were declared dead.");

    private final String meter;
    private final String unit;
    private final String description;

    EventCounter(String meter, String unit, String description) {
        this.meter = meter;
        this.unit = unit;
        this.description = description;
    }

    /** Returns the counter with these tags, which starts at zero if it is new. */
    Counter register(MeterRegistry registry, Tags tags) {
        return Counter.builder(meter)
                .baseUnit(unit.isEmpty() ? null : unit)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
