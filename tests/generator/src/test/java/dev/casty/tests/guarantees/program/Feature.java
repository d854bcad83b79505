package dev.casty.tests.guarantees.program;

import java.util.EnumSet;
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
    /** Plain messages between workers. */
    TELL,
    TIMERS,
    PIPE,
    WATCH,
    /** Refusals that roll their handler back. */
    DECLINE,
    /** Handlers that return a stage. */
    DEFER,
    /** Transactions among the workers. */
    ATOMIC,
    /** Actors that are addressed by their key instead of being spawned. */
    KEYS,
    /** {@code ctx.call} to durable actors. */
    INVOKE,
    /** Requests with an id, which the application repeats. */
    ONCE,
    /** Deliveries from database transactions. */
    OUTBOX,
    /** An operator's repairs. */
    REPAIR,
    /** Events for followers, which may stash them, pause and fail for a while. */
    FOLLOWERS,
    /** Messages, replies, events and states of up to several hundred kilobytes. */
    LARGE_VALUES,
    /** A receiver that blocks or fails for a long time, while its sender also delivers to another. */
    SLOW_RECEIVERS,
    /** Compensations, and deliveries that must not create their receiver. */
    DELIVERY_TERMS,
    /** Calls without a deadline, if the program has {@link #INVOKE}. */
    NO_DEADLINE,
    /** A second release of the actors, which may be rolled back. */
    DEPLOY,
    /** A memory budget that changes at random, and may leave no room at all. */
    EVICTION,

    /** Views, the event log, a projection, erasure and sagas. */
    SHOP,
    /** Concurrent transactions, asks and sagas on a few accounts. */
    BANK,
    /** In a cluster, a spawn that immediately follows the deletion of its name. */
    RESPAWN,
    /** Jobs for a pool, and handlers that ask through it. */
    POOLS,
    /** Durable actors that subscribe to events. */
    SUBSCRIPTIONS,
    /** Two schedules that run every minute, one of them with {@code catchUp}. */
    SCHEDULES,
    /** Makes the program {@linkplain Program#isSerial serial}, which excludes most other features and faults. */
    SERIAL,
    /** Makes a program of nothing but floods and faults. It is never chosen at random. */
    OVERLOAD;

    /** The features that have random numbers of their own, so that they leave the rest of a seed's program unchanged. */
    public static final Set<Feature> ADDED = Set.copyOf(EnumSet.range(KEYS, OVERLOAD));
}
