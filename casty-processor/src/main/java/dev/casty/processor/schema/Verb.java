package dev.casty.processor.schema;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kind of a line in a schema file, written as its second word: {@code has} in
 * {@code shop.Cart$Line has quantity: int}. It relates the line's subject, an actor or a type, to a field, a message or
 * another part. The file contains the constants' names in lowercase, so they must not be renamed.
 */
public enum Verb {
    /** A durable actor persists a field. */
    KEEPS,
    /** A durable actor's {@code @SaveState} method returns a type. */
    SAVES,
    /** A durable actor's state has a version above 1. */
    VERSION,
    /** A fact was true of an earlier version of a durable actor's state. */
    HAD,
    /** A durable actor has a behavior. */
    BECOMES,
    /** An actor accepts a message. */
    TAKES,
    /**
     * An actor takes {@code Emitted} for several event types, and this is one of them. For a projection, see
     * {@link ProjectionFacts}.
     */
    FOLLOWS,
    /** An actor replies to a message with a type. */
    ANSWERS,
    /** A durable actor has an {@code @OnResult} method for a message. The type is the receiver's stable name. */
    CALLS,
    /** A saga has a step. The type is its kind, with its predecessor or a trait. See {@link StepFacts}. */
    RUNS,
    /** A durable actor emits an event. */
    EMITS,
    /** An emitter delivers an event to a follower. The type is a {@link SchemaRoute}. */
    ROUTES,
    /** An actor has a schedule, under whose name its progress is stored. The type is always {@code cron}. */
    SCHEDULES,
    /** An actor has a constructor. */
    NEEDS,
    /** A record has a component, or a behavior has a field. */
    HAS,

    /** An actor is named by a prefix and a key. */
    KEYED,
    /** An enum has a constant. */
    IS,
    /** A sealed type permits a subtype. */
    PERMITS,
    /** A change to a part is accepted as if it had the annotation that is the type. Read and kept, but never added. */
    WAIVES;

    static Optional<Verb> of(String word) {
        return Stream.of(values()).filter(each -> each.toString().equals(word)).findFirst();
    }

    /** Returns whether the verb is followed by a type without a name. */
    boolean isUnnamed() {
        return this == SAVES || this == NEEDS || this == VERSION;
    }

    /** Whether the verb describes the state that migrations convert. */
    public boolean isState() {
        return this == KEEPS || this == SAVES;
    }

    /** Whether the subject is a type rather than an actor. */
    public boolean isOfType() {
        return this == HAS || this == IS || this == PERMITS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
