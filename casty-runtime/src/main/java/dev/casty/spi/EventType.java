package dev.casty.spi;

import java.util.List;

/**
 * The generated descriptor of the events that an actor class emits. Immutable.
 *
 * @since 0.1.0
 */
public final class EventType {
    private final Protocol protocol;
    private final int keep;
    private final List<Class<?>> followers;

    private EventType(Protocol protocol, int keep, List<Class<?>> followers) {
        this.protocol = protocol;
        this.keep = keep;
        this.followers = followers;
    }

    /** Creates a descriptor. For generated code. */
    public static EventType of(MessageSet events, MessageCodecs codecs, int keep, Class<?>... followers) {
        return new EventType(new Protocol(events, codecs), keep, List.of(followers));
    }

    /** Returns the event classes and their codecs. */
    public Protocol protocol() {
        return protocol;
    }

    /** Returns how many of its newest events an actor keeps for readers. */
    public int keep() {
        return keep;
    }

    /** Returns the actor classes to which the events are delivered. */
    public List<Class<?>> followers() {
        return followers;
    }
}
