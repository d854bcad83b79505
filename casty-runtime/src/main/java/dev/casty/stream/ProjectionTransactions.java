package dev.casty.stream;

import java.sql.Connection;

/**
 * Provides the transactions of a projection whose handlers use a framework's connection, such as Spring's. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ProjectionTransactions {
    /** Runs work in a new transaction on the journal's database. Commits if the work returns, and rolls back if it throws. */
    void run(Work work) throws Exception;

    /** The statements of one transaction. */
    interface Work {
        /** Uses the transaction's connection, without committing or closing it. */
        void run(Connection connection) throws Exception;
    }
}
