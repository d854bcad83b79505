package dev.casty.stream;

import java.sql.Connection;

/**
 * Provides the transactions of a projection whose handlers use a framework's connection, such as Spring's. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ProjectionTransactions {
    /**
     * Runs work in a new transaction on the journal's database. Commits if the work returns, and rolls back if it
     * throws.
     */
    void run(Work work) throws Exception;

    /**
     * Ends the handling of one event, and returns whether the next event may share its transaction. It is called on the
     * thread of {@link #run}. Return true only after you have written and forgotten everything that the framework keeps
     * until the commit, such as a persistence context. By default, each event has its own transaction.
     */
    default boolean endEvent() throws Exception {
        return false;
    }

    /** Returns whether the calling thread holds a connection of the pool that {@link #run} uses. */
    default boolean holdsConnection() {
        return false;
    }

    /**
     * Returns the maximum size of that pool. {@link Projections#await} uses it to detect that its callers hold all
     * connections.
     */
    default int poolSize() {
        return Integer.MAX_VALUE;
    }

    /** The statements of one transaction. */
    interface Work {
        /** Uses the transaction's connection, without committing or closing it. */
        void run(Connection connection) throws Exception;
    }
}
