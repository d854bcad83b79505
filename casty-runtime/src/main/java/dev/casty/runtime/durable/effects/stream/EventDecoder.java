package dev.casty.runtime.durable.effects.stream;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.ActorType;
import dev.casty.stream.Emitted;

/** Decodes one actor's stored events with this program's classes. */
record EventDecoder(String path, ActorType<?, ?> type, Surroundings surroundings) {
    Emitted<Object> decode(LogPosition position, StoredMessage event) {
        try {
            return new Emitted<>(path, position.toPublic(), event.decodeEvent(type, surroundings));
        } catch (CodecException e) {
            throw new CodecException(
                    "event " + position.number() + " of " + path + " can't be read: " + e.getMessage(), e);
        }
    }
}
