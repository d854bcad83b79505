package dev.casty.runtime.durable.parts;

import dev.casty.InvalidKeyException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ExceptionType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a request or a call, in the form in which a state stores it.
 *
 * @param value the reply or the exception; its bytes are empty if there is none
 * @param reason the reason of a refusal, or why there is no reply
 */
public record StoredReply(State state, StoredMessage value, String reason) {
    static final int SIZE = 5;

    /** The ordinals are stored. */
    public enum State {
        PENDING,
        DONE,
        REFUSED,
        NO_REPLY
    }

    private static final StoredMessage NOTHING = new StoredMessage("", "", new byte[0]);

    public static final StoredReply PENDING = new StoredReply(State.PENDING, NOTHING, "");

    private static final StoredReply ACKNOWLEDGED = new StoredReply(State.DONE, NOTHING, "");

    /** The exceptions that handlers commonly refuse with. Other than an application's, they have no codec. */
    private static final Map<String, Function<String, Throwable>> STANDARD_EXCEPTIONS = Map.of(
            "dev.casty.InvalidKeyException", InvalidKeyException::new,
            "java.lang.IllegalArgumentException", IllegalArgumentException::new,
            "java.lang.IllegalStateException", IllegalStateException::new,
            "java.lang.UnsupportedOperationException", UnsupportedOperationException::new,
            "java.util.NoSuchElementException", NoSuchElementException::new);

    /** Encodes a byte array in the context of the actor that stores it. */
    public interface Encoder {
        byte[] encode(Consumer<Packer> writer);
    }

    /** Encodes the reply to the message with the given number. */
    public static StoredReply done(@Nullable Object reply, MessageCodecs codecs, int message, Encoder encoder) {
        if (reply == null) {
            return ACKNOWLEDGED;
        }
        var bytes = encoder.encode(out -> codecs.reply(message).write(out, reply));
        return new StoredReply(State.DONE, new StoredMessage("", codecs.replySignature(message), bytes), "");
    }

    public static StoredReply refused(String reason) {
        return new StoredReply(State.REFUSED, NOTHING, reason);
    }

    /** Encodes a refusal together with its exception, without the exception's cause. */
    public static StoredReply refused(Throwable cause, MessageCodecs codecs, Encoder encoder) {
        var exception = codecs.exceptions().stream()
                .filter(each -> each.type() == cause.getClass())
                .findFirst()
                .map(each -> new StoredMessage(each.stableName(), "", encoder.encode(out -> write(each, cause, out))))
                .orElseGet(() -> new StoredMessage(cause.getClass().getName(), "", NOTHING.bytes()));
        return new StoredReply(State.REFUSED, exception, RequestStatus.reasonOf(cause));
    }

    private static <E extends Throwable> void write(ExceptionType<E> type, Throwable cause, Packer out) {
        type.codec().write(out, type.type().cast(cause));
    }

    public static StoredReply none(String reason) {
        return new StoredReply(State.NO_REPLY, NOTHING, reason);
    }

    public boolean isPending() {
        return state == State.PENDING;
    }

    /** Returns the approximate size of the reply or the refusal. */
    int bytes() {
        return value.bytes().length + value.signature().length() + reason.length();
    }

    /** Returns this outcome with another name for the class of its value. */
    StoredReply withType(String type) {
        return type.equals(value.type())
                ? this
                : new StoredReply(state, new StoredMessage(type, value.signature(), value.bytes()), reason);
    }

    /**
     * Decodes the reply to the message with the given number.
     *
     * @throws CodecException if its type has changed incompatibly
     */
    public @Nullable Object reply(MessageCodecs codecs, int message, Surroundings surroundings) {
        if (value.bytes().length == 0) {
            return null;
        }
        Signatures.requireReadable(value.signature(), codecs.replySignature(message));
        return codecs.reply(message).read(reader(surroundings));
    }

    /** Recreates the exception of a refusal, or returns a substitute that names its class. */
    public Throwable exception(MessageCodecs codecs, Surroundings surroundings) {
        for (var each : codecs.exceptions()) {
            if (each.stableName().equals(value.type()) && value.bytes().length > 0) {
                return each.codec().read(reader(surroundings), null);
            }
        }
        var standard = STANDARD_EXCEPTIONS.get(value.type());
        return standard == null ? new RuntimeException(value.type() + ": " + reason) : standard.apply(reason);
    }

    private Unpacker reader(Surroundings surroundings) {
        return new Unpacker(Unpooled.wrappedBuffer(value.bytes()), surroundings);
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    void write(Packer out) {
        out.packInt(state.ordinal());
        out.packString(value.type());
        out.packString(value.signature());
        out.packBinary(value.bytes());
        out.packString(reason);
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    static StoredReply read(Unpacker in) {
        int state = in.unpackInt();
        if (state < 0 || state >= State.values().length) {
            throw new CodecException("unknown state of a reply: " + state);
        }
        return new StoredReply(State.values()[state], StoredMessage.read(in), in.unpackString());
    }
}
