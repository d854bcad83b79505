package dev.casty.spi;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The generated descriptor of the events that an actor class emits. Immutable.
 *
 * @since 0.1.0
 */
public final class EventType {
    private final Protocol protocol;
    private final int keep;
    private final List<Class<?>> followers;
    private final @Nullable Duration logRetention;

    private EventType(Protocol protocol, int keep, List<Class<?>> followers, @Nullable Duration logRetention) {
        this.logRetention = logRetention;
        this.protocol = protocol;
        this.keep = keep;
        this.followers = followers;
    }

    /** Creates a descriptor. */
    public static EventType of(MessageSet events, MessageCodecs codecs, int keep, Class<?>... followers) {
        return new EventType(new Protocol(events, codecs), keep, List.of(followers), null);
    }

    /** Returns a copy whose events are logged. For generated code, which passes {@code Long.MAX_VALUE} for no limit. */
    public EventType logged(long retentionMillis) {
        return new EventType(protocol, keep, followers, Duration.ofMillis(retentionMillis));
    }

    /** Returns how long the event log keeps the events, or null if they are not logged. */
    public @Nullable Duration logRetention() {
        return logRetention;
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
