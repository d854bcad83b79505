package dev.casty.tests.reports.application;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The application's repository for the table that all generated projections fill. A line has two sums, and a digest that
 * changes with every event and, for a line of one emitter, with their order.
 */
public interface Report {
    int DIGEST_FACTOR = 31;
    int DIGEST_MODULUS = 1_000_003;

    /** How a handler changes a line. */
    enum Style {
        /** With one statement in plain SQL. */
        UPSERT,

        /** With an update statement, followed by an insert if the line is missing. */
        UPDATE,

        /** By reading the line, and writing the new values. */
        READ_AND_WRITE
    }

    /** The effect of one event. */
    record Entry(String projection, String line, long cents, long fee, boolean isOrdered) {
        String id() {
            return projection + " " + line;
        }

        long factor() {
            return isOrdered ? DIGEST_FACTOR : 1;
        }

        long mark() {
            return Math.abs(cents) + 1;
        }
    }

    /** Applies an event. The connection is null in Spring, where the repository finds the transaction itself. */
    void add(@Nullable Connection connection, Style style, Entry entry) throws SQLException;

    void clear(@Nullable Connection connection, String projection) throws SQLException;
}
