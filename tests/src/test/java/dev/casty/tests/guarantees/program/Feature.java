package dev.casty.tests.guarantees.program;

import java.util.Set;

/** A feature of Casty that a generated program may use. */
public enum Feature {
    CHANGE,
    SEND,
    DELIVER,
    /** Deliveries to the external system, and their replies. */
    CALL,
    REMIND,
    REMIND_EVERY,
    REMIND_ON_START,
    CANCEL,
    STASH,
    BECOME,
    THROW,
    REFUSE,
    BLOCK,
    STOP,
    DELETE,
    CHILD,
    BURST,
    /** Events, and readers that follow them. */
    EVENTS,
    MAILBOX,
    SUPERVISION,
    PASSIVATION,
    /** Queries to an actor that never changes. */
    READ_ONLY,
    /** Restarts of a single node after which the application passes different constructor arguments. */
    NEW_ARGUMENTS,
    /** Actors that are addressed by their key instead of being spawned. */
    KEYS,
    /** {@code ctx.call} to durable actors. */
    INVOKE,
    /** Requests with an id, which the application repeats. */
    ONCE,
    /** Deliveries from database transactions. */
    OUTBOX,
    /** An operator's repairs. */
    REPAIR;

    /** The features that have random numbers of their own, so that they leave the rest of a seed's program unchanged. */
    public static final Set<Feature> ADDED = Set.of(KEYS, INVOKE, ONCE, EVENTS, OUTBOX, REPAIR);
}
