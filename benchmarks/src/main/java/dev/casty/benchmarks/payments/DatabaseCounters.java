package dev.casty.benchmarks.payments;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A sample of the database's cumulative counters.
 *
 * @param payments the number of payments that were complete at the time
 * @param walBytes the WAL position of the whole server
 * @param rows the rows inserted, updated or deleted in the subject's schema
 * @param expiredIds the rows deleted from the subject's table of request ids
 * @param otherRows the rows written in all other schemas
 */
record DatabaseCounters(long payments, long walBytes, long rows, long expiredIds, long otherRows) {
    /** Avoids {@code pg_stat_user_tables}, whose joins would add noticeably to the database's CPU time. */
    private static final String QUERY = """
        SELECT pg_current_wal_lsn() - '0/0', sum(written) FILTER (WHERE own),
            sum(deleted) FILTER (WHERE own AND relname LIKE '%request'), sum(written) FILTER (WHERE NOT own)
        FROM (
            SELECT relname, relnamespace = current_schema()::text::regnamespace AS own,
                pg_stat_get_tuples_deleted(oid) AS deleted,
                pg_stat_get_tuples_inserted(oid) + pg_stat_get_tuples_updated(oid)
                    + pg_stat_get_tuples_deleted(oid) AS written
            FROM pg_class WHERE relkind = 'r' AND relnamespace <> 'pg_catalog'::regnamespace) tables
        """;

    static DatabaseCounters sample(Connection connection, long payments) throws SQLException {
        try (var statement = connection.prepareStatement(QUERY);
                var row = statement.executeQuery()) {
            row.next();
            return new DatabaseCounters(payments, row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4));
        }
    }

    /**
     * Returns a counter's growth per payment, as the slope of a least-squares line. A connection publishes its row
     * counts only about once a second, which would distort the difference between the first and the last sample.
     */
    static double perPayment(List<DatabaseCounters> samples, ToLongFunction<DatabaseCounters> counter) {
        double meanPayments =
                samples.stream().mapToLong(DatabaseCounters::payments).average().orElseThrow();
        double meanCount = samples.stream().mapToLong(counter).average().orElseThrow();
        double covariance = 0;
        double variance = 0;
        for (var each : samples) {
            double payments = each.payments - meanPayments;
            covariance += payments * (counter.applyAsLong(each) - meanCount);
            variance += payments * payments;
        }
        return covariance / variance;
    }
}
