package dev.casty.runtime.actor.host;

import org.jspecify.annotations.Nullable;

/** The caller of a transaction, if that has obligations which depend on the outcome. In practice, it is a saga's step. */
public interface TransactionObserver {
    enum Outcome {
        COMMITTED,
        /** No transaction with this id has been committed, or ever will be. */
        REFUSED,
        /** This run has changed nothing, which says nothing about earlier ones. */
        ABORTED,
        IN_DOUBT
    }

    /**
     * Returns how many milliseconds ago the caller may already have committed this transaction, or 0 if it hasn't.
     *
     * @param id the id of an idempotent transaction, or an empty string
     * @throws IllegalStateException if the transaction must not run
     */
    long beforeTransaction(String id);

    /** Returns the journal generation in which the caller's state was read; negative if the journal has none. */
    long generation();

    /** Whether an exception of the block is the caller's final answer, so that repetitions must end with it too. */
    boolean isRefusal(RuntimeException thrown);

    /** Whether a refusal is stored under the id. A caller that retries until it succeeds would otherwise get it forever. */
    boolean keepsRefusals();

    void afterTransaction(Outcome outcome, @Nullable RuntimeException thrown);
}
