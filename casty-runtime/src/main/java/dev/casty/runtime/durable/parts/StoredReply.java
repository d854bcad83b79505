package dev.casty.runtime.durable.parts;

import dev.casty.InvalidKeyException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.ExceptionChains;
import dev.casty.runtime.durable.raw.MessageReader;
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

    static final StoredReply ACKNOWLEDGED = new StoredReply(State.DONE, NOTHING, "");

    /** Its reason marks a reply whose handler has changed nothing. */
    public static final StoredReply UNCHANGED = ACKNOWLEDGED.withReason("=");

    /** Takes the place of the signature for a declared refusal. */
    private static final String DECLARED = "!";

    /** Follows that for a refusal whose handler has made a {@code once} request. */
    private static final String AFTER_REQUEST = "?";

    private static final char BEFORE_NAME = ':';

    /** The exceptions that handlers commonly refuse with. The reason is enough to recreate them. */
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

    /** Wraps the content of an {@linkplain RequestTable.Request#internal internal entry}. */
    static StoredReply ofBytes(byte[] bytes) {
        return new StoredReply(State.DONE, new StoredMessage("", "", bytes), "");
    }

    public static StoredReply refused(String reason) {
        return new StoredReply(State.REFUSED, NOTHING, reason);
    }

    /** Encodes a refusal with its exception and the chain of causes. The exception may be a {@link DeclaredRefusal}. */
    public static StoredReply refused(Throwable refusal, MessageCodecs codecs, Encoder encoder) {
        var exception = DeclaredRefusal.unwrap(refusal);
        var className = exception.getClass().getName();
        boolean isDeclared = refusal instanceof DeclaredRefusal || codecs.isRefusal(exception.getClass());
        var reason = RequestStatus.reasonOf(exception);
        if (!isDeclared && exception.getCause() == null && STANDARD_EXCEPTIONS.containsKey(className)) {
            return new StoredReply(State.REFUSED, new StoredMessage(className, "", NOTHING.bytes()), reason);
        }
        var chains = new ExceptionChains(codecs, surroundingsOf(encoder));
        var value = new StoredMessage(chains.nameOf(exception), isDeclared ? DECLARED : "", chains.encode(exception));
        return new StoredReply(State.REFUSED, value, reason);
    }

    /** Returns this refusal of a {@code once} request, noting that its handler has made one that wasn't refused. */
    public StoredReply afterRequest() {
        return new StoredReply(
                state, new StoredMessage(value.type(), value.signature() + AFTER_REQUEST, value.bytes()), reason);
    }

    /** Whether the handler has changed nothing, which is stored in place of a reason. */
    public boolean isUnchanged() {
        return reason.equals(UNCHANGED.reason);
    }

    public boolean isRefusalAfterRequest() {
        return state == State.REFUSED && value.signature().endsWith(AFTER_REQUEST);
    }

    /** Returns this refusal for the receiver of a call, which stores the caller in place of the exception's name. */
    public StoredReply withNameInSignature() {
        var signature = value.signature() + BEFORE_NAME + value.type();
        return new StoredReply(state, new StoredMessage("", signature, value.bytes()), reason);
    }

    private static Surroundings surroundingsOf(Encoder encoder) {
        var surroundings = new Surroundings[1];
        encoder.encode(out -> surroundings[0] = out.surroundings());
        return surroundings[0];
    }

    public static StoredReply none(String reason) {
        return new StoredReply(State.NO_REPLY, NOTHING, reason);
    }

    public boolean isPending() {
        return state == State.PENDING;
    }

    boolean isAcknowledgement() {
        return state == State.DONE && bytes() == 0;
    }

    /** Returns the approximate size of the reply or the refusal. */
    int bytes() {
        return value.bytes().length + value.signature().length() + reason.length();
    }

    /** Returns this outcome with the reason that its receiver has given. */
    public StoredReply withReason(String given) {
        return new StoredReply(state, value, given);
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
     * @throws CodecException if its type has changed incompatibly, or it has a required component that this release lacks
     */
    public @Nullable Object reply(MessageCodecs codecs, int message, Surroundings surroundings) {
        if (value.bytes().length == 0) {
            return null;
        }
        var signature = codecs.replySignature(message);
        return signature.equals(value.signature())
                ? codecs.reply(message).read(new Unpacker(Unpooled.wrappedBuffer(value.bytes()), surroundings))
                : new MessageReader("reply", codecs.reply(message), signature, surroundings)
                        .read(value.bytes(), value.signature());
    }

    /** Like {@link #knownException}, but returns a substitute that names the class instead of null. */
    public Throwable exception(MessageCodecs codecs, Surroundings surroundings) {
        var known = knownException(codecs, surroundings);
        return known == null ? new RuntimeException(value.type() + ": " + reason) : known;
    }

    /**
     * Recreates the exception of a refusal, as a {@link DeclaredRefusal} if it was one. Returns null if only the reason
     * is stored, or if this release can't read the exception.
     */
    public @Nullable Throwable knownException(MessageCodecs codecs, Surroundings surroundings) {
        int beforeName = value.signature().indexOf(BEFORE_NAME);
        var name = beforeName < 0 ? value.type() : value.signature().substring(beforeName + 1);
        var exception = new ExceptionChains(codecs, surroundings).decode(name, value.bytes());
        var standard = STANDARD_EXCEPTIONS.get(name);
        if (exception == null && standard != null) {
            exception = standard.apply(reason);
        }
        return value.signature().startsWith(DECLARED) && exception instanceof RuntimeException declared
                ? new DeclaredRefusal(declared)
                : exception;
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    void write(Packer out) {
        out.packInt(state.ordinal());
        value.write(out);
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
