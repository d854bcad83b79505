package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Subject;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Fills a subject's table of request ids as a long time in production would. The subject must not be running, and its
 * table must have one id for each account. Those rows are the templates for the new ones.
 */
final class StoredIds {
    /** The share of its pages that a B-tree fills when it grows by random inserts. */
    private static final int RANDOM_FILL_FACTOR = 70;

    /** Casty's hash begins with 48 bits for the actor, which are 14 characters, and is random after that. */
    private static final String CASTY_COLUMNS = """
        (hash, expires_at, actor, id, message, fingerprint, reply)
        SELECT (left(hash::text, 14) || right(new_id, 22))::uuid, new_expiry, actor, new_id, message, fingerprint, reply
        """;

    private static final String SQL_COLUMNS = "(id, expires_at) SELECT new_id, new_expiry";

    private final Statement statement;
    private final String table;
    private final String columns;

    private StoredIds(Statement statement, Subject subject) {
        this.statement = statement;
        table = table(subject);
        columns = subject.hasActors() ? CASTY_COLUMNS : SQL_COLUMNS;
    }

    static String table(Subject subject) {
        return subject.hasActors() ? "casty_request" : "request";
    }

    /**
     * Adds the ids, and then vacuums the table and writes a checkpoint, so that no work is left over from the fill.
     *
     * @param lasting the number of ids that outlive the benchmark
     * @param expiring the number of further ids, which expire at an even rate during {@code period}, starting now
     */
    static void fill(Deployment deployment, long lasting, long expiring, Duration period) throws SQLException {
        try (var connection = DriverManager.getConnection(deployment.url());
                var statement = connection.createStatement()) {
            new StoredIds(statement, deployment.subject()).fill(lasting, expiring, period);
        }
    }

    private void fill(long lasting, long expiring, Duration period) throws SQLException {
        statement.execute("SET maintenance_work_mem = '1GB'");
        statement.execute("CREATE TEMPORARY TABLE template AS SELECT row_number() OVER () - 1 AS n, * FROM " + table);
        statement.execute("ANALYZE template");
        // A hash join keeps the rows in the order of their expiry, as in production.
        statement.execute("SET enable_mergejoin = off; SET enable_nestloop = off");
        var restoreIndexes = dropIndexes();
        insert(0, lasting, Duration.ofHours(2), Duration.ofHours(22));
        statement.execute(restoreIndexes);
        insert(lasting, expiring, Duration.ZERO, period);
        statement.execute("VACUUM ANALYZE " + table);
        statement.execute("CHECKPOINT");
    }

    /** {@code OFFSET 0} keeps the planner from computing an id once for each of its uses. */
    private void insert(long first, long count, Duration delay, Duration period) throws SQLException {
        statement.execute("""
            INSERT INTO %s %s
            FROM (
                SELECT i, md5(i::text)::uuid::text AS new_id,
                    now() + interval '%d seconds' + (i - %d) * interval '%d seconds' / %d AS new_expiry
                FROM (SELECT generate_series(%4$d, %4$d + %6$d - 1) AS i) numbers OFFSET 0) ids
            JOIN template ON n = i %% (SELECT count(*) FROM template)
            """.formatted(table, columns, delay.toSeconds(), first, period.toSeconds(), count));
    }

    /** Returns the statements that restore the indexes. Building them afterwards is much faster than updating them. */
    private String dropIndexes() throws SQLException {
        var drop = new ArrayList<String>();
        var restore = new ArrayList<String>();
        try (var index = statement.executeQuery("""
            SELECT indexrelid::regclass, pg_get_indexdef(indexrelid), indisprimary
            FROM pg_index WHERE indrelid = '%s'::regclass
            """.formatted(table))) {
            while (index.next()) {
                var name = index.getString(1);
                if (index.getBoolean(3)) {
                    drop.add("ALTER TABLE %s DROP CONSTRAINT %s".formatted(table, name));
                    restore.add("%s WITH (fillfactor = %d)".formatted(index.getString(2), RANDOM_FILL_FACTOR));
                    restore.add("ALTER TABLE %s ADD PRIMARY KEY USING INDEX %s".formatted(table, name));
                } else {
                    drop.add("DROP INDEX " + name);
                    restore.add(index.getString(2));
                }
            }
        }
        statement.execute(String.join(";", drop));
        return String.join(";", restore);
    }
}
