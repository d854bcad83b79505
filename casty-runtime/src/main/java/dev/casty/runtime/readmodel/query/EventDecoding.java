package dev.casty.runtime.readmodel.query;

import static dev.casty.runtime.durable.parts.StoredMessage.eventCodecs;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.raw.UnknownComponents;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.stream.EventPosition;
import dev.casty.stream.Logged;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Decodes logged events. Thread-safe. */
public final class EventDecoding {
    private final Function<String, Surroundings> surroundings;
    private final Set<String> unknownTypes = ConcurrentHashMap.newKeySet();

    /** {@code surroundings} returns the means to decode the refs in the events of the emitter with a name. */
    public EventDecoding(Function<String, Surroundings> surroundings) {
        this.surroundings = surroundings;
    }

    /** Returns whether this release has an event's class. Otherwise it logs, once for each class, that histories omit it. */
    boolean isKnown(ActorType<?, ?> emitter, LogRecord record) {
        boolean isKnown = MessageCodecs.numberOfStoredEvent(emitter, record.type()) >= 0;
        if (!isKnown && unknownTypes.add(record.type())) {
            LoggerFactory.getLogger(emitter.actorClass())
                    .warn(
                            "The event log has {} events, which {} does not emit in this release. Its history omits"
                                    + " them",
                            record.type(),
                            emitter.name());
        }
        return isKnown;
    }

    /** Returns a component that has a value in a decodable event, and that this release lacks and has not dropped, or null. */
    public static @Nullable String unknownComponent(ActorType<?, ?> emitter, LogRecord record) {
        var components = UnknownComponents.between(
                record.signature(),
                eventCodecs(emitter).signature(MessageCodecs.numberOfStoredEvent(emitter, record.type())));
        var name = components == null ? null : components.find(record.payload());
        return name == null ? null : record.type() + "." + name;
    }

    /** Returns the stable name that a decodable event's class has in this release. */
    public static String currentName(ActorType<?, ?> emitter, LogRecord record) {
        return eventCodecs(emitter).stableName(MessageCodecs.numberOfStoredEvent(emitter, record.type()));
    }

    /**
     * Decodes an event of an emitter class.
     *
     * @throws CodecException if the class no longer emits it, or its type has changed incompatibly
     */
    public Logged<Object> decode(ActorType<?, ?> emitter, LogRecord record) {
        var event = new StoredMessage(record.type(), record.signature(), record.payload())
                .decodeEvent(emitter, surroundings.apply(record.emitter()));
        var parts = emitter.key() == null ? null : emitter.key().parts(record.emitter());
        return new Logged<>(
                record.emitter(),
                parts == null ? record.emitter() : String.join(",", parts),
                new EventPosition(record.position()),
                Instant.ofEpochMilli(record.timeMillis()),
                event);
    }
}
