package dev.casty.runtime.durable.effects.erasure;

import static dev.casty.runtime.durable.parts.StoredMessage.eventCodecs;

import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.raw.SensitiveComponents;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Removes the sensitive components from stored messages and events. Their signatures say which those are. Only one from
 * before signatures had marks needs its class.
 *
 * @param path the actor that is being erased
 */
record ErasedMessages(String path, Surroundings surroundings) {
    /**
     * Erases an event.
     *
     * @param emitter null if another actor class has emitted it under this name
     * @throws IllegalStateException if nothing says what is sensitive, or the event's class rejects the result
     */
    StoredMessage event(StoredMessage event, @Nullable ActorType<?, ?> emitter) {
        int number = emitter == null ? -1 : MessageCodecs.numberOfStoredEvent(emitter, event.type());
        try {
            if (emitter == null || (number < 0 && Signatures.hasMarks(event.signature()))) {
                return byMarks(event, Signatures.UNKNOWN);
            }
            var marked = Signatures.hasMarks(event.signature())
                    ? event
                    : byClass(event, event.decodeEvent(emitter, surroundings), eventCodecs(emitter), number);
            var erased = byMarks(marked, eventCodecs(emitter).signature(number));
            if (!Arrays.equals(erased.bytes(), event.bytes())
                    && isReadable(() -> event.decodeEvent(emitter, surroundings))) {
                erased.decodeEvent(emitter, surroundings);
            }
            return erased;
        } catch (RuntimeException e) { // from a codec, or from the event's constructor
            throw new IllegalStateException(
                    path + " can't erase its event " + event.simpleName() + ": " + Descriptions.describe(e)
                            + ". The class must still emit that event, and its @Sensitive components must accept null"
                            + " or an empty value",
                    e);
        }
    }

    /** Erases a dead letter, or returns it unchanged if it has no sensitive components or its class needs them. */
    StoredMessage deadLetter(StoredMessage message, @Nullable ActorType<?, ?> receiver) {
        int number = receiver == null ? -1 : MessageCodecs.numberOfStored(receiver, message.className());
        try {
            if (receiver == null || number < 0) {
                return byMarks(message, Signatures.UNKNOWN);
            }
            var current = receiver.codecs().signature(number);
            var erased = Signatures.hasMarks(message.signature())
                    ? byMarks(message, current)
                    : byClass(message, message.decode(receiver, surroundings), receiver.codecs(), number);
            boolean isDestroyed = isReadable(() -> message.decode(receiver, surroundings))
                    && !isReadable(() -> erased.decode(receiver, surroundings));
            return isDestroyed ? message : erased;
        } catch (RuntimeException undecodable) {
            return message; // nothing is known about its content
        }
    }

    private static boolean isReadable(Runnable decoding) {
        try {
            decoding.run();
            return true;
        } catch (RuntimeException rejected) {
            return false;
        }
    }

    private static StoredMessage byMarks(StoredMessage message, String current) {
        var bytes = SensitiveComponents.erase(message.bytes(), message.signature(), current);
        return Arrays.equals(bytes, message.bytes()) ? message : erased(message, message.signature(), bytes);
    }

    /** Encoding a message again also removes the components that its class no longer has. */
    private StoredMessage byClass(StoredMessage message, Object decoded, MessageCodecs codecs, int number) {
        var out = new Packer(Unpooled.buffer(), surroundings).erasing();
        codecs.message(number).write(out, decoded);
        var bytes = ByteBufUtil.getBytes(out.buffer());
        return out.hasErased()
                ? erased(message, codecs.signature(number), bytes)
                : new StoredMessage(message.type(), codecs.signature(number), bytes, message.terms());
    }

    private static StoredMessage erased(StoredMessage message, String signature, byte[] bytes) {
        return new StoredMessage(message.type(), Signatures.with(Mark.ERASED, signature), bytes, message.terms());
    }
}
