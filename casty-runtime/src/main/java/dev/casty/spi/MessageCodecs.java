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
 * The codecs of an actor's messages, of the replies to them, and of its exceptions. Messages have the numbers of the class's {@link
 * MessageSet}. Immutable.
 */
public final class MessageCodecs {
    /** For a class without codecs. */
    public static final MessageCodecs NONE = builder().build();

    /** Stands for the reply of a handler that only acknowledges. There is no value; nil is written. */
    public static final Codec<Void> ACKNOWLEDGEMENT =
            unencodable("an acknowledgement", "Void", "there is nothing to write");

    private final List<Entry> entries;
    private final List<ExceptionType<?>> exceptions;
    private final Map<String, Integer> numbers = new HashMap<>();

    private MessageCodecs(List<Entry> entries, List<ExceptionType<?>> exceptions) {
        this.entries = List.copyOf(entries);
        this.exceptions = List.copyOf(exceptions);
        for (int number = 0; number < entries.size(); number++) {
            numbers.put(entries.get(number).stableName(), number);
        }
    }

    /** Begins without messages. */
    public static Builder builder() {
        return new Builder();
    }

    /** The stable name of a message's class. */
    public String stableName(int number) {
        return entries.get(number).stableName();
    }

    /** The number of the message whose class has this stable name; -1 if there is none. */
    public int numberOf(String stableName) {
        return numbers.getOrDefault(stableName, -1);
    }

    /**
     * Returns the number of the message that a journal stored under this name, or -1 if the actor has no such message.
     *
     * <p>Renaming an actor also changes the binary names of the messages nested in it. If no message has the stored name
     * as its stable name, a message nested in an actor with a {@code @StableName} is therefore matched by two aliases:
     * its binary name ({@code shop.Basket$Expire}), and the same name with the actor's stable name in place of the
     * actor's class ({@code shop.Cart$Expire}). Aliases are only read, never written. The processor's schema check
     * applies the same rule.
     */
    public static int numberOfStored(ActorType<?, ?> type, String storedName) {
        int number = type.codecs().numberOf(storedName);
        return number >= 0 ? number : numberOfAlias(type.standsFor(), storedName);
    }

    private static int numberOfAlias(ActorType<?, ?> type, String storedName) {
        var className = type.actorClass().getName();
        if (className.equals(type.stableName())) {
            return -1;
        }
        for (int number = 0; number < type.codecs().entries.size(); number++) {
            var binaryName = type.messages().classOf(number).getName();
            if (binaryName.startsWith(className + "$")
                    && (storedName.equals(binaryName)
                            || storedName.equals(type.stableName() + binaryName.substring(className.length())))) {
                return number;
            }
        }
        return -1;
    }

    /**
     * The codec of a message. If the message can't be written, the codec throws a {@link CodecException} that says why.
     */
    @SuppressWarnings("unchecked") // who has a message's number has a message of this class
    public Codec<Object> message(int number) {
        return (Codec<Object>) entries.get(number).message();
    }

    /** The codec of the reply to a message, like {@link #message}. An acknowledgement is nil. */
    @SuppressWarnings("unchecked")
    public Codec<Object> reply(int number) {
        return (Codec<Object>) entries.get(number).reply();
    }

    /** As what a message is written: see {@link StateType#signature}. */
    public String signature(int number) {
        return entries.get(number).signature();
    }

    /** As what the reply to a message is written. */
    public String replySignature(int number) {
        return entries.get(number).replySignature();
    }

    /** The exceptions of the program's that the actor is known to throw, and that can be written. */
    public List<ExceptionType<?>> exceptions() {
        return exceptions;
    }

    /** Whether both a message and the reply to it can be written. */
    public boolean isEncodable(int number) {
        var entry = entries.get(number);
        return !(entry.message() instanceof Unencodable)
                && (entry.reply() == ACKNOWLEDGEMENT || !(entry.reply() instanceof Unencodable));
    }

    /**
     * For generated classes: stands for the codec of a type that can't be written.
     *
     * @param what the type
     * @param path the way to the type that is the reason, such as {@code Add.sink -> OutputStream}
     * @param reason what is wrong with that type
     */
    public static <T> Codec<T> unencodable(String what, String path, String reason) {
        return new Unencodable<>(what + " can be neither written nor read: " + reason + " (" + path + ")");
    }

    /** For generated code: the codec, for a type that differs only in wildcards. */
    @SuppressWarnings("unchecked") // what is read is new, and nobody else has it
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

    /** Collects the codecs. For generated classes. */
    public static final class Builder {
        private final List<Entry> entries = new ArrayList<>();
        private final List<ExceptionType<?>> exceptions = new ArrayList<>();

        private Builder() {}

        /** Adds the message with the next number. */
        public Builder message(
                String stableName, Codec<?> message, String signature, Codec<?> reply, String replySignature) {
            entries.add(new Entry(stableName, message, signature, reply, replySignature));
            return this;
        }

        /** The same for a class that was compiled by a version of Casty that gives it no signatures. */
        public Builder message(String stableName, Codec<?> message, Codec<?> reply) {
            return message(stableName, message, StateType.UNKNOWN, reply, StateType.UNKNOWN);
        }

        /** Adds an exception that the actor may fail with. */
        public <E extends Throwable> Builder exception(Class<E> type, String stableName, ExceptionCodec<E> codec) {
            exceptions.add(new ExceptionType<>(type, stableName, codec));
            return this;
        }

        /** Makes the codecs. */
        public MessageCodecs build() {
            return new MessageCodecs(entries, exceptions);
        }
    }
}
