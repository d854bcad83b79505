package dev.casty.runtime.stream;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.stream.Emitted;
import io.netty.buffer.Unpooled;
import java.util.Objects;

/** Decodes one actor's stored events with this program's classes. */
record EventDecoder(String path, ActorType<?, ?> type, Surroundings surroundings) {
    Emitted<Object> decode(LogPosition position, StoredMessage event) {
        var codecs = Objects.requireNonNull(type.events(), "events").protocol().codecs();
        int number = MessageCodecs.numberOfStoredEvent(type, event.type());
        if (number < 0) {
            throw new CodecException("event " + position.number() + " of " + path + " is a " + event.type()
                    + ", which this version of " + type.name() + " does not emit");
        }
        Signatures.requireReadable(event.signature(), codecs.signature(number));
        var in = new Unpacker(Unpooled.wrappedBuffer(event.bytes()), surroundings);
        return new Emitted<>(path, position.toPublic(), codecs.message(number).read(in));
    }
}
