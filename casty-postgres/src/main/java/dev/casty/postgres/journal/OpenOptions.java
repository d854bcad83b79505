package dev.casty.postgres.journal;

import java.time.Duration;

/**
 * The settings with which a journal is opened.
 *
 * @param lease how long a silent process keeps the journal
 * @param version the table version that the program needs
 * @param migrates whether the journal may create and upgrade tables
 * @param readers the maximum number of read connections
 * @param isTool whether this is a command-line tool rather than the application that owns the tables
 * @param handsOver whether a single process takes turns with other instances of its application
 */
public record OpenOptions(
        Duration lease, int version, boolean migrates, int readers, boolean isTool, boolean handsOver) {
    private static final int HEARTBEATS_PER_LEASE = 5;

    Duration heartbeat() {
        return lease.dividedBy(HEARTBEATS_PER_LEASE);
    }
}
