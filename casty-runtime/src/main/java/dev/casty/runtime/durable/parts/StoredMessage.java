package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.durable.format.StoredNames;
import dev.casty.runtime.durable.raw.MessageReader;
import dev.casty.runtime.durable.raw.OriginalForm;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message in the form in which an actor's state stores it.
 *
 * @param type the stable name of the message's class
 * @param signature the signature of the type that was written
 * @param bytes the encoded message
 * @param terms the terms of the effect that carries the message; null for any other message, for a repeating reminder,
 *     and for an effect that was stored without terms
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredMessage(
        String type,
        String signature,
        byte[] bytes,
        @Nullable DeliveryTerms terms) {
    /** Precedes the type of a call in the outbox, which distinguishes it from a plain delivery. */
    private static final String CALL = "@call:";

    /** Separates the message from its terms, which follow it. No value begins with this byte. */
    private static final byte TERMS = (byte) 0xc1;

    private static final int USUAL_TERMS_BYTES = 4;

    /** The target of a {@code deliverTo} ref, which can store a message in the form that another release gave it. */
    public interface Forwarder {
        /** Delivers {@code message}, which was decoded from {@code stored}. */
        void forward(Object message, StoredMessage stored);
    }

    public StoredMessage(String type, String signature, byte[] bytes) {
        this(type, signature, bytes, null);
    }

    /**
     * Returns a message that this release has encoded, with any unknown components that it had in storage.
     *
     * @throws CodecException if one of those would be lost
     */
    public static StoredMessage of(Object message, MessageCodecs codecs, int number, byte[] bytes) {
        var original = OriginalForm.of(message);
        return original == null
                ? new StoredMessage(codecs.stableName(number), codecs.signature(number), bytes)
                : new StoredMessage(codecs.stableName(number), original.signature(), original.carryInto(bytes));
    }

    public StoredMessage withTerms(DeliveryTerms decided) {
        return new StoredMessage(type, signature, bytes, decided);
    }

    /** Returns this message as the outbox stores a call. */
    public StoredMessage asCall() {
        return new StoredMessage(CALL + type, signature, bytes, terms);
    }

    public boolean isCall() {
        return type.startsWith(CALL);
    }

    /** Returns the stable name of the message's class. */
    public String className() {
        return isCall() ? type.substring(CALL.length()) : type;
    }

    /**
     * Decodes the message as one that actors of the given type accept.
     *
     * @throws CodecException if they no longer accept it, or its type has changed incompatibly
     */
    public Object decode(ActorType<?, ?> receiver, Surroundings surroundings) {
        var codecs = receiver.codecs();
        int number = MessageCodecs.numberOfStored(receiver, className());
        if (number < 0) {
            throw new CodecException(receiver.name() + " no longer accepts " + type + " messages");
        }
        return decode(codecs, number, surroundings);
    }

    /** Whether {@link #decode} converts the message from another version of its class. */
    public boolean isOfOtherVersion(ActorType<?, ?> receiver) {
        var current = receiver.codecs().signature(MessageCodecs.numberOfStored(receiver, className()));
        return !signature.equals(current)
                && !Signatures.withoutMarks(signature).equals(Signatures.withoutMarks(current));
    }

    /**
     * Decodes the message as an event of the given type.
     *
     * @throws CodecException if the class no longer emits it, or its type has changed incompatibly
     */
    public Object decodeEvent(ActorType<?, ?> emitter, Surroundings surroundings) {
        int number = MessageCodecs.numberOfStoredEvent(emitter, type);
        if (number < 0) {
            throw new CodecException(emitter.name() + " does not emit " + type + " events in this release");
        }
        return decode(eventCodecs(emitter), number, surroundings);
    }

    /** Returns the codecs of the events of a class, which must emit some. */
    public static MessageCodecs eventCodecs(ActorType<?, ?> emitter) {
        return Objects.requireNonNull(emitter.events(), "events").protocol().codecs();
    }

    private Object decode(MessageCodecs codecs, int number, Surroundings surroundings) {
        var codec = codecs.message(number);
        return signature.equals(codecs.signature(number))
                ? codec.read(new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings))
                : new MessageReader(simpleName(), codec, codecs.signature(number), surroundings).read(bytes, signature);
    }

    /** Returns the stable name of the message's class without its package, for logs. */
    public String simpleName() {
        return nameFor(null);
    }

    /** Like {@link #simpleName()}, but returns the name of the operation if the receiver's class has it. */
    public String nameFor(@Nullable ActorType<?, ?> receiver) {
        return StoredNames.ofMessage(className(), receiver);
    }

    static StoredMessage read(Unpacker in) {
        return new StoredMessage(in.unpackString(), in.unpackString(), in.unpackBinary());
    }

    /** Writes the message without its terms. */
    void write(Packer out) {
        out.packString(type);
        out.packString(signature);
        out.packBinary(bytes);
    }

    /** Returns the message's bytes followed by its terms, if it has any. */
    byte[] bytesWithTerms() {
        if (terms == null) {
            return bytes;
        }
        var out = Unpooled.buffer(bytes.length + USUAL_TERMS_BYTES)
                .writeBytes(bytes)
                .writeByte(TERMS);
        terms.write(new Packer(out));
        return ByteBufUtil.getBytes(out);
    }

    /** Reads a message whose bytes were written by {@link #bytesWithTerms}. */
    static StoredMessage readWithTerms(Unpacker in) {
        var stored = read(in);
        var all = stored.bytes;
        int end = endOfValue(all);
        if (end == all.length || all[end] != TERMS) {
            return stored;
        }
        var terms = DeliveryTerms.read(new Unpacker(Unpooled.wrappedBuffer(all, end + 1, all.length - end - 1)));
        return new StoredMessage(stored.type, stored.signature, Arrays.copyOf(all, end), terms);
    }

    private static int endOfValue(byte[] bytes) {
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        try {
            in.skip();
            return in.offset();
        } catch (CodecException malformed) {
            return bytes.length; // fails this effect when it is decoded, rather than the whole state now
        }
    }
}
