package dev.casty.postgres.readmodel;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;

/**
 * Provides the connection for the periodic checks of the views. It is never one of the queries' connections, because a check
 * that had to wait behind queries would make the views stale. Thread-safe.
 */
sealed interface ViewChecks extends AutoCloseable {
    /** Runs a check, and blocks until it is done. {@code what} is the subject of the error message. */
    <T> T run(String what, ConnectionPool.Use<T> check);

    /** Returns further columns for the statement of a check, which change the settings of its transaction. */
    String settings();

    @Override
    void close();

    /** Uses a connection of its own. */
    record Dedicated(ConnectionPool pool) implements ViewChecks {
        @Override
        public <T> T run(String what, ConnectionPool.Use<T> check) {
            return pool.run(what, check);
        }

        @Override
        public String settings() {
            return "";
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    /** Uses the connections that load states, if the journal's connections are bounded. */
    record OnReaders(StateUpkeep.Readers readers) implements ViewChecks {
        @Override
        public <T> T run(String what, ConnectionPool.Use<T> check) {
            return readers.run(connection -> {
                try {
                    return check.run(connection);
                } catch (SQLException e) {
                    if (SqlErrorKind.concernsOnlyItsTables(e)) { // which must not cost the readers their connection
                        throw new JournalException(what + " failed: " + SqlErrorKind.describe(e), e);
                    }
                    throw e;
                }
            });
        }

        @Override
        public String settings() {
            return ViewRegistry.WITHOUT_WAITING;
        }

        @Override
        public void close() {}
    }
}
