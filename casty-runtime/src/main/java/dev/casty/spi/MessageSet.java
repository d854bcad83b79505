package dev.casty.spi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The numbered set of message classes that an actor accepts. Immutable.
 *
 * <p>An instance of a subclass matches the first of its superclasses in numbering order.
 *
 * @since 0.1.0
 */
public final class MessageSet {
    private final Class<?>[] messages;
    private final Class<?>[] replies;
    private final Set<Class<?>> supertypes;
    private final Map<Class<?>, String> operations;

    /** An open-addressing table whose size is a power of two. It is at most half full, which keeps probes short. */
    private final Class<?>[] keys;

    private final int[] numbers;

    private MessageSet(Builder builder) {
        messages = builder.messages.toArray(Class<?>[]::new);
        replies = builder.replies.toArray(Class<?>[]::new);
        supertypes = Set.copyOf(builder.supertypes);
        operations = Map.copyOf(builder.operations);
        int size = Integer.highestOneBit(Math.max(1, messages.length)) * 4;
        keys = new Class<?>[size];
        numbers = new int[size];
        for (int number = 0; number < messages.length; number++) {
            int slot = slot(messages[number], size - 1);
            while (keys[slot] != null) {
                slot = (slot + 1) & (size - 1);
            }
            keys[slot] = messages[number];
            numbers[slot] = number;
        }
    }

    /** Returns an empty builder. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the zero-based number of this message class, or -1 if the actor doesn't accept it. */
    public int indexOf(Class<?> message) {
        int mask = keys.length - 1;
        int slot = slot(message, mask);
        for (Class<?> key = keys[slot]; key != null; key = keys[slot]) {
            if (key == message) {
                return numbers[slot];
            }
            slot = (slot + 1) & mask;
        }
        return indexOfSubclass(message);
    }

    private int indexOfSubclass(Class<?> message) {
        for (int number = 0; number < messages.length; number++) {
            if (messages[number].isAssignableFrom(message)) {
                return number;
            }
        }
        return -1;
    }

    private static int slot(Class<?> type, int mask) {
        int hash = type.hashCode();
        return (hash ^ hash >>> 16) & mask;
    }

    /**
     * Returns whether the actor accepts every instance of this type, which is true for a message class and for a sealed
     * type whose subtypes it all accepts.
     */
    public boolean takesAll(Class<?> type) {
        return supertypes.contains(type) || indexOf(type) >= 0;
    }

    /** Returns the class of the message with this number. */
    public Class<?> classOf(int message) {
        return messages[message];
    }

    /** Returns the reply type of the message with this number, or {@code void.class} if it is only acknowledged. */
    public Class<?> replyOf(int message) {
        return replies[message];
    }

    /**
     * Returns the name of the operation with this number, such as {@code "Cart.add"}, unless the message is not one of
     * the actor's own operations. For an instance, use {@link Operation#name}.
     */
    public Optional<String> operationOf(int message) {
        return Optional.ofNullable(operations.get(messages[message]));
    }

    /** Returns the number of message classes. */
    public int size() {
        return messages.length;
    }

    /** Returns the names of the message classes, for error messages. */
    @Override
    public String toString() {
        return List.of(messages).stream().map(MessageSet::className).collect(Collectors.joining(", "));
    }

    /** Names the record of an operation as a class literal does. */
    static String className(Class<?> message) {
        return Operation.class.isAssignableFrom(message) ? message.getCanonicalName() : message.getName();
    }

    /** A builder for a {@link MessageSet}. Messages are numbered in the order in which they are added. */
    public static final class Builder {
        private final List<Class<?>> messages = new ArrayList<>();
        private final List<Class<?>> replies = new ArrayList<>();
        private final List<Class<?>> supertypes = new ArrayList<>();
        private final Map<Class<?>, String> operations = new HashMap<>();

        private Builder() {}

        /**
         * Adds a message. Subclasses must be added before their superclasses. The reply type is a reference type, such
         * as a wrapper class, or {@code void.class}.
         */
        public Builder message(Class<?> message, Class<?> reply) {
            messages.add(message);
            replies.add(reply);
            return this;
        }

        /** Like {@link #message}, for the record of an operation with a name such as {@code "Cart.add"}. */
        public Builder operation(Class<?> message, Class<?> reply, String name) {
            operations.put(message, name);
            return message(message, reply);
        }

        /** Adds a supertype of messages whose instances the actor all accepts. */
        public Builder supertype(Class<?> type) {
            supertypes.add(type);
            return this;
        }

        /** Builds the immutable set. */
        public MessageSet build() {
            return new MessageSet(this);
        }
    }
}
