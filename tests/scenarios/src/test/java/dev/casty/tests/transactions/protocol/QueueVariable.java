package dev.casty.tests.transactions.protocol;

/**
 * A variable of {@link QueueProtocol}. An <i>operation</i> is a transaction or the plain message, and a set of operations has a bit for
 * each. The state of an actor is the set of operations that have changed it.
 */
enum QueueVariable {
    // ---- the journal, by actor
    STORED,
    STORED_NUMBER,

    // ---- the process, by actor
    /** The state in memory, which includes prepared changes. */
    MEMORY,
    LAST_NUMBER,
    /** The number of the transaction that holds the actor plus one, or 0. */
    HOLDER,
    /** The operations whose receipts are outstanding. */
    AWAITED,
    HAS_FAILED_RECEIPT,
    /** The transactions whose id the actor still has in memory. */
    RECENT,

    // ---- by operation
    PHASE,
    /** The number of participants that have completed the phase. */
    PROGRESS,
    /** The position of the commit in the queue from 1, or 0. */
    POSITION,
    /** Whether a reply or an action has shown that it is committed. */
    IS_ANNOUNCED,
    IS_REPETITION,

    // ---- by operation and actor
    READ,
    /** The state to be stored, or 0 if there is no entry. */
    ENTRY,
    ENTRY_NUMBER,
    LOOKUP,

    // ---- global
    PERMANENT_FAILURES,

    // ---- global, and set by a step that breaks an invariant
    HAS_STALE_READ,
    HAS_RUN_TWICE,
    HAS_LOST_MESSAGE,
    HAS_NEEDLESS_REFUSAL
}
