package dev.casty.benchmarks.payments;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A sample of the database's cumulative counters. The first two cover the whole server and are current. The others
 * cover the subject's schema, and each connection publishes them only about once a second.
 *
 * @param commits the transactions that have written anything
 * @param rows the rows inserted, updated or deleted
 * @param lookups the searches in the primary key of the request ids
 */
record DatabaseCounters(
        long walBytes, long commits, long rows, long states, long events, long ids, long expiredIds, long lookups) {
    /** Avoids {@code pg_stat_user_tables}, whose joins would add noticeably to the database's CPU time. */
    private static final String QUERY = """
        SELECT pg_current_wal_lsn() - '0/0', txid_snapshot_xmax(txid_current_snapshot()),
            sum(written + deleted),
            sum(written) FILTER (WHERE relname IN ('casty_actor', 'account', 'wallet')),
            sum(written) FILTER (WHERE relname IN ('casty_event', 'entry')),
            sum(written) FILTER (WHERE relname LIKE '%request'),
            sum(deleted) FILTER (WHERE relname LIKE '%request'),
            sum(pg_stat_get_numscans(oid)) FILTER (WHERE relname LIKE '%request_pkey')
        FROM (
            SELECT oid, relname, pg_stat_get_tuples_deleted(oid) AS deleted,
                pg_stat_get_tuples_inserted(oid) + pg_stat_get_tuples_updated(oid) AS written
            FROM pg_class WHERE relnamespace = current_schema()::text::regnamespace) relations
        """;

    static DatabaseCounters sample(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(QUERY);
                var row = statement.executeQuery()) {
            row.next();
            return new DatabaseCounters(
                    row.getLong(1),
                    row.getLong(2),
                    row.getLong(3),
                    row.getLong(4),
                    row.getLong(5),
                    row.getLong(6),
                    row.getLong(7),
                    row.getLong(8));
        }
    }

    /** Returns the number of payments whose rows have been published, which lags as much as the other counters. */
    double publishedPayments(PaymentLoad load) {
        return switch (load) {
            case WALLET -> (double) ids;
            case DEPOSIT -> (double) events;
            case TRANSFER, MERCHANT, ATOMIC, CONTENDED, SAGA, STORED_IDS -> events / 2.0;
        };
    }
}
