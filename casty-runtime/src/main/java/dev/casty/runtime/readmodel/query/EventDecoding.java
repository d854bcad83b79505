package dev.casty.runtime.readmodel.query;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.spi.ActorType;
import dev.casty.stream.EventPosition;
import dev.casty.stream.Logged;
import java.time.Instant;
import java.util.function.Function;

/** Decodes logged events. Thread-safe. */
public final class EventDecoding {
    private final Function<String, Surroundings> surroundings;

    /** {@code surroundings} returns the means to decode the refs in the events of the emitter with a name. */
    public EventDecoding(Function<String, Surroundings> surroundings) {
        this.surroundings = surroundings;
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
