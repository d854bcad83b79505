package dev.casty.postgres.journal;

import dev.casty.postgres.budget.ConnectionBudget;
import java.time.Duration;

/**
 * The settings with which a journal is opened.
 *
 * @param lease how long a silent process keeps the journal
 * @param needsStates whether the program needs the table of queryable states
 * @param migrates whether the journal may create and upgrade tables
 * @param readers the maximum number of read connections
 * @param isTool whether this is a command-line tool rather than the application that owns the tables. A tool never
 *     upgrades them
 * @param handsOver whether a single process takes turns with other instances of its application
 * @param maxConnections the bound on all connections, or {@link ConnectionBudget#UNBOUNDED}
 */
public record OpenOptions(
        Duration lease,
        boolean needsStates,
        boolean migrates,
        int readers,
        boolean isTool,
        boolean handsOver,
        int maxConnections) {
    private static final int HEARTBEATS_PER_LEASE = 5;

    /** Creates settings without a bound on the connections. */
    public OpenOptions(
            Duration lease, boolean needsStates, boolean migrates, int readers, boolean isTool, boolean handsOver) {
        this(lease, needsStates, migrates, readers, isTool, handsOver, ConnectionBudget.UNBOUNDED);
    }

    Duration heartbeat() {
        return lease.dividedBy(HEARTBEATS_PER_LEASE);
    }
}
