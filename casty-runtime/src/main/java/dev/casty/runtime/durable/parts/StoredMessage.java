package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.Unpooled;

/**
 * A message in the form in which an actor's state stores it.
 *
 * @param type the stable name of the message's class
 * @param signature the signature of the type that was written
 * @param bytes the encoded message
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredMessage(String type, String signature, byte[] bytes) {
    /** Precedes the type of a call in the outbox, so that older versions can't send it as a plain delivery. */
    private static final String CALL = "@call:";

    /** Returns this message as the outbox stores a call. */
    public StoredMessage asCall() {
        return new StoredMessage(CALL + type, signature, bytes);
    }

    public boolean isCall() {
        return type.startsWith(CALL);
    }

    /**
     * Decodes the message as one that actors of the given type accept.
     *
     * @throws CodecException if they no longer accept it, or its type has changed incompatibly
     */
    public Object decode(ActorType<?, ?> receiver, Surroundings surroundings) {
        var codecs = receiver.codecs();
        int number = MessageCodecs.numberOfStored(receiver, isCall() ? type.substring(CALL.length()) : type);
        if (number < 0) {
            throw new CodecException(receiver.name() + " no longer accepts " + type + " messages");
        }
        Signatures.requireReadable(signature, codecs.signature(number));
        return codecs.message(number).read(new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings));
    }

    /** Returns the name of the message's class without its package, for logs. */
    public String simpleName() {
        return type.substring(Math.max(type.lastIndexOf('.') + 1, isCall() ? CALL.length() : 0))
                .replace('$', '.');
    }

    static StoredMessage read(Unpacker in) {
        return new StoredMessage(in.unpackString(), in.unpackString(), in.unpackBinary());
    }
}
