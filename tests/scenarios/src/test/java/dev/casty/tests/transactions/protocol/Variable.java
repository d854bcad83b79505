package dev.casty.tests.transactions.protocol;

/** A variable of {@link Protocol}, with one value for each index. */
enum Variable {
    // ---- the database, by actor
    STORED,
    TOKEN,

    // ---- the owner, by actor
    /** The token with which the owner writes. */
    OWN_TOKEN,
    /** The balance in memory, without the changes of a transaction. */
    MEMORY,
    /** Whether the owner has read the state before the last restore, and has not noticed yet. */
    IS_FROM_BEFORE_RESTORE,
    /** Whether the entry of a plain deposit is on its way to the database. */
    HAS_PENDING_DEPOSIT,
    /** The number of the transaction that holds the actor plus one, or 0. */
    HOLDER,
    IS_PREPARED,

    // ---- the coordinator, by transaction
    PHASE,
    /** The number of participants that have completed the phase. */
    PROGRESS,
    /** Whether the commit can still reach the database. */
    IS_IN_FLIGHT,
    IS_COMMITTED,
    /** Whether the balances that it has read were not the stored ones when its last hold was granted. */
    HAS_STALE_READS,
    /** The outcome that is reported to the caller and the participants. */
    OUTCOME,

    // ---- the coordinator, by transaction and actor
    READ,
    ENTRY_TOKEN,
    READ_BEFORE_RESTORE,

    // ---- global
    /** 0 before the deposit, 1 once it has begun, and 2 while it is stored. */
    DEPOSIT,
    IS_RESTORED
}
