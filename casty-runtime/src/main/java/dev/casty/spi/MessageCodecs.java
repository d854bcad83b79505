package dev.casty.spi;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The codecs for an actor's messages, replies and exceptions. Messages are identified by their numbers in the actor's
 * {@link MessageSet}. Immutable.
 *
 * @since 0.1.0
 */
public final class MessageCodecs {
    /** The empty instance, for an actor class without codecs. */
    public static final MessageCodecs NONE = builder().build();

    /** The placeholder codec for the reply of a handler that only acknowledges. Such a reply is written as nil. */
    public static final Codec<Void> ACKNOWLEDGEMENT =
            unencodable("an acknowledgement", "Void", "an acknowledgement has no value to serialize");

    private final List<Entry> entries;
    private final List<ExceptionType<?>> exceptions;
    private final List<Class<? extends RuntimeException>> refusals;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<String, Integer> aliases;

    private MessageCodecs(Builder builder) {
        aliases = Map.copyOf(builder.aliases);
        entries = List.copyOf(builder.entries);
        exceptions = List.copyOf(builder.exceptions);
        refusals = List.copyOf(builder.refusals);
        for (int number = 0; number < entries.size(); number++) {
            numbers.put(entries.get(number).stableName(), number);
        }
    }

    /** Returns an empty builder. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the stable name of the message with this number. */
    public String stableName(int number) {
        return entries.get(number).stableName();
    }

    /** Returns the number of the message with this stable name, or -1 if there is none. */
    public int numberOf(String stableName) {
        return numbers.getOrDefault(stableName, -1);
    }

    /**
     * Returns the number of the message that a journal stored under this name, or -1 if the actor has no such message.
     *
     * <p>If no message has the stored name as its stable name, it is matched with their
     * {@linkplain Builder#alias aliases}, which are only read, never written.
     */
    public static int numberOfStored(ActorType<?, ?> type, String storedName) {
        int number = type.codecs().numberOf(storedName);
        return number >= 0 ? number : type.standsFor().codecs().numberOfAlias(storedName);
    }

    /** Like {@link #numberOfStored}, for the events that an actor emits. */
    public static int numberOfStoredEvent(ActorType<?, ?> type, String storedName) {
        var events = type.events();
        if (events == null) {
            return -1;
        }
        var codecs = events.protocol().codecs();
        int number = codecs.numberOf(storedName);
        return number >= 0 ? number : codecs.numberOfAlias(storedName);
    }

    private int numberOfAlias(String storedName) {
        return aliases.getOrDefault(storedName, -1);
    }

    /**
     * Returns the codec for a message. If the message is not serializable, the codec throws a {@link CodecException}
     * that explains why.
     */
    @SuppressWarnings("unchecked") // the caller derived the number from the message's class
    public Codec<Object> message(int number) {
        return (Codec<Object>) entries.get(number).message();
    }

    /** Like {@link #message}, for the reply to a message. An acknowledgement is encoded as nil. */
    @SuppressWarnings("unchecked")
    public Codec<Object> reply(int number) {
        return (Codec<Object>) entries.get(number).reply();
    }

    /** Returns the {@linkplain StateType#signature type signature} of a message. */
    public String signature(int number) {
        return entries.get(number).signature();
    }

    /** Returns the {@linkplain StateType#signature type signature} of the reply to a message. */
    public String replySignature(int number) {
        return entries.get(number).replySignature();
    }

    /** Returns the serializable application exceptions that the actor is known to throw. */
    public List<ExceptionType<?>> exceptions() {
        return exceptions;
    }

    /** Returns the exception classes that the actor declares as its refusals. */
    public List<Class<? extends RuntimeException>> refusals() {
        return refusals;
    }

    /** Returns whether a class is one of the {@link #refusals} or a subclass of one. */
    public boolean isRefusal(Class<?> type) {
        for (var each : refusals) {
            if (each.isAssignableFrom(type)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether both a message and its reply are serializable. */
    public boolean isEncodable(int number) {
        var entry = entries.get(number);
        return !(entry.message() instanceof Unencodable)
                && (entry.reply() == ACKNOWLEDGEMENT || !(entry.reply() instanceof Unencodable));
    }

    /**
     * Returns a placeholder codec for an unserializable type, which throws whenever it is used.
     *
     * @param what a description of the type
     * @param path the path to the type that causes the problem, such as {@code Add.sink -> OutputStream}
     * @param reason why that type is not serializable
     */
    public static <T> Codec<T> unencodable(String what, String path, String reason) {
        return new Unencodable<>(what + " is not serializable: " + reason + " (" + path + ")");
    }

    /** Casts a codec to a type that differs only in its wildcards. */
    @SuppressWarnings("unchecked") // a deserialized value is not shared, so the cast is safe
    public static <T> Codec<T> withWildcards(Codec<?> codec) {
        return (Codec<T>) codec;
    }

    private record Entry(
            String stableName, Codec<?> message, String signature, Codec<?> reply, String replySignature) {}

    private record Unencodable<T>(String reason) implements Codec<T> {
        @Override
        public void write(Packer out, T value) {
            throw new CodecException(reason);
        }

        @Override
        public T read(Unpacker in) {
            throw new CodecException(reason);
        }
    }

    /** A builder for {@link MessageCodecs}. */
    public static final class Builder {
        private final List<Entry> entries = new ArrayList<>();
        private final List<ExceptionType<?>> exceptions = new ArrayList<>();
        private final List<Class<? extends RuntimeException>> refusals = new ArrayList<>();
        private final Map<String, Integer> aliases = new HashMap<>();

        private Builder() {}

        /** Adds a message, which gets the next number. */
        public Builder message(
                String stableName, Codec<?> message, String signature, Codec<?> reply, String replySignature) {
            entries.add(new Entry(stableName, message, signature, reply, replySignature));
            return this;
        }

        /** Adds a message whose codecs are handwritten, and therefore have no type signatures. */
        public Builder message(String stableName, Codec<?> message, Codec<?> reply) {
            return message(stableName, message, StateType.UNKNOWN, reply, StateType.UNKNOWN);
        }

        /** Adds a name under which journals may have stored the last message before a rename. */
        public Builder alias(String storedName) {
            aliases.putIfAbsent(storedName, entries.size() - 1);
            return this;
        }

        /** Adds an exception that the actor may throw. */
        public <E extends Throwable> Builder exception(Class<E> type, String stableName, ExceptionCodec<E> codec) {
            exceptions.add(new ExceptionType<>(type, stableName, codec));
            return this;
        }

        /** Declares an exception class and its subclasses as refusals. */
        public Builder refusal(Class<? extends RuntimeException> type) {
            refusals.add(type);
            return this;
        }

        /** Builds the immutable set of codecs. */
        public MessageCodecs build() {
            return new MessageCodecs(this);
        }
    }
}
