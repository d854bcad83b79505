package dev.casty.tests.puppet;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the events that a system publishes. */
public final class Recorder {
    private final List<SystemEvent> events = new CopyOnWriteArrayList<>();

    /** Starts recording. */
    public Recorder(ActorSystem system) {
        system.events().subscribe(SystemEvent.class, events::add);
    }

    /** Returns the events of the given type so far. */
    public <E extends SystemEvent> List<E> of(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the messages of the dead letters so far. */
    public List<Object> deadLetters() {
        return of(SystemEvent.DeadLetter.class).stream()
                .map(SystemEvent.DeadLetter::message)
                .toList();
    }

    /** Returns all events in order. */
    public List<SystemEvent> all() {
        return List.copyOf(events);
    }
}
