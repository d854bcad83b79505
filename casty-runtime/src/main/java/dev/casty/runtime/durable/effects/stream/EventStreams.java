package dev.casty.runtime.durable.effects.stream;

import dev.casty.ActorStoppedException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.subscription.EventCursor;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the event publishers of one system, and gives all readers of an actor the same {@link EventFeed}. Thread-safe. */
public final class EventStreams {
    private final FeedContext context;
    private final Function<String, Surroundings> surroundings;
    private final Map<Key, EventFeed> feeds = new LinkedHashMap<>();

    private volatile boolean isClosed;

    private record Key(String location, ActorType<?, ?> type) {}

    /**
     * Creates the streams of a system.
     *
     * @param surroundings returns the context that resolves the refs in the state at a path
     */
    public EventStreams(
            Platform platform,
            EventBus events,
            @Nullable SystemHost host,
            EmitterLocator emitters,
            Function<String, Surroundings> surroundings) {
        context = new FeedContext(platform, events, new EventWatches(platform, host), emitters);
        this.surroundings = surroundings;
    }

    public EventWatches watches() {
        return context.watches();
    }

    public Flow.Publisher<Emitted<Object>> publisher(GeneratedRef emitter, EventPosition after) {
        var endpoint = endpointOf(emitter);
        var position = LogPosition.of(after);
        var type = emitter.actorType();
        var decoder = new EventDecoder(endpoint.path(), type, surroundings.apply(endpoint.path()));
        return subscriber -> {
            Objects.requireNonNull(subscriber, "subscriber");
            var subscription = new EventSubscription(subscriber, decoder, context);
            subscription.start(join(endpoint, type, position, subscription));
        };
    }

    /** Opens a position for a subscribing actor. {@code wake} must only schedule a task. */
    public EventCursor cursor(GeneratedRef emitter, EventPosition after, Runnable wake) {
        var endpoint = endpointOf(emitter);
        var type = emitter.actorType();
        var decoder = new EventDecoder(endpoint.path(), type, surroundings.apply(endpoint.path()));
        return new FeedCursor(join(endpoint, type, LogPosition.of(after), wake), decoder, () -> isClosed);
    }

    private static ActorEndpoint endpointOf(GeneratedRef emitter) {
        if (emitter.target() instanceof ActorEndpoint endpoint) {
            return endpoint;
        }
        throw new IllegalArgumentException(
                "events must be read through the actor's own ref, but " + emitter + " comes from deliverTo");
    }

    private synchronized EventFeed.Reader join(
            ActorEndpoint emitter, ActorType<?, ?> type, LogPosition after, Runnable wake) {
        var key = new Key(emitter.location(), type);
        var feed = feeds.get(key);
        var reader = feed == null ? null : feed.join(emitter, after, wake);
        if (reader == null) {
            feed = new EventFeed(context, emitter, type, closed -> remove(key, closed));
            reader = Objects.requireNonNull(feed.join(emitter, after, wake), "reader");
            feeds.put(key, feed);
            if (isClosed) {
                close(key, feed);
            }
        }
        return reader;
    }

    private synchronized void remove(Key key, EventFeed feed) {
        feeds.remove(key, feed);
    }

    /** Ends all streams with an error, so that their readers can resume on another node. */
    public synchronized void close() {
        isClosed = true;
        List.copyOf(feeds.entrySet()).forEach(each -> close(each.getKey(), each.getValue()));
        context.watches().close();
    }

    private static void close(Key key, EventFeed feed) {
        feed.fail(new ActorStoppedException(
                "the events of " + key.location() + " can't be read, because the reader's system is closed", null));
    }
}
