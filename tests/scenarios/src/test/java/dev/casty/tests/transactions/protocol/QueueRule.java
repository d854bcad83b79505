package dev.casty.tests.transactions.protocol;

/** The rules that let a hold in a single process end when its commit is queued, and those of the lookups before the holds. */
enum QueueRule {
    NONE,
    /** All commits are written in the order of one queue. A cluster has a queue on each node. */
    ONE_QUEUE,
    /** No hold ends before the commit is in that queue. */
    QUEUE_BEFORE_RELEASE,
    /** Replies and effects wait for the receipt. */
    REPLY_WHEN_DURABLE,
    /** A participant without entries, which may guard a query, is held until the outcome. */
    READERS_STAY_HELD,
    /** So is a participant with an action that reading its state again would not undo. */
    ACTIONS_STAY_HELD,
    /** A hold begins only when the entries of the actor's plain messages are durable. */
    PLAIN_ENTRIES_BEFORE_HOLD,
    /** A transaction's change is never merged into an earlier entry. */
    NO_COALESCING,
    /** A plain message waits for the outcome of the actor's queued commits. */
    PLAIN_MESSAGES_WAIT,
    /** So does an eviction or a stop. */
    EVICTION_WAITS,
    /** The journal refuses an entry whose number does not follow the stored one. */
    SEQUENCE_NUMBERS,
    /** It refuses the entries of an actor with a failed receipt, if another instance may have filled the gap. */
    OUTDATED_ENTRIES,
    /** One refused entry refuses its whole commit. */
    WHOLE_COMMITS,
    /** A refused commit does not take the rest of its batch with it. */
    INDEPENDENT_COMMITS,
    /** A transaction that is refused because of another one may be retried. */
    DEPENDENT_FAILURES_ARE_TEMPORARY,
    /** A commit without a response is never reported as aborted. */
    UNKNOWN_IS_NOT_ABORTED,
    /** After a failed receipt, the actor waits for all other receipts before it reads its state. */
    ALL_RECEIPTS_BEFORE_READING,
    /** A participant without entries is confirmed only when its earlier entries are durable. */
    READERS_WAIT,
    /** So is every participant after a refusal, an exception of the block or a failure of a handler. */
    REFUSALS_WAIT,
    /** An abort after the prepare fails the staged entries only when the earlier ones have their receipts. */
    ABORTS_WAIT,
    /** A query in the block waits until the earlier entries of all participants are durable. */
    QUERIES_WAIT,
    /** A lookup is repeated if the actor has read its state since. */
    LOOKUP_CHECKS_EPOCH,
    /** A lookup is repeated if the actor has forgotten a later id. */
    LOOKUP_CHECKS_FORGOTTEN,
    /** The lookup of a recent id is repeated. */
    LOOKUP_CHECKS_RECENT,
    /** That repetition waits until the earlier entries are durable. */
    RECENT_IDS_WAIT,
    /** An id stays recent until its own entry is durable. */
    FORGET_WHEN_DURABLE,
    /** A failed lookup aborts the transaction. */
    FAILED_LOOKUP_ABORTS
}
