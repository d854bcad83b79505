package dev.casty.postgres.journal.query;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;

/**
 * Counts the actors that have a state, in constant time. The count is exact for a small table. For a large one it comes
 * from PostgreSQL's statistics, and includes the actors that were deleted within the last day.
 */
public final class CountQuery extends Query<Long> {
    private static final int EXACT_LIMIT = 10_000;

    private static final String COUNT = """
        SELECT count(*), count(*) FILTER (WHERE deleted_at IS NULL AND key NOT LIKE 'register:%%')
        FROM (SELECT key, deleted_at FROM {actor} ORDER BY key LIMIT %s) AS first
        """.formatted(EXACT_LIMIT + 1);

    /** A table that has never been analyzed has no {@code reltuples}, and a crash resets the live tuple counter. */
    private static final String ESTIMATE = """
        SELECT greatest(reltuples::bigint, pg_stat_get_live_tuples(oid)) FROM pg_class WHERE oid = ?::regclass
        """;

    private record Sample(long rows, long actors) {}

    public CountQuery(Context context) {
        super(context);
    }

    @Override
    public Long execute(DatabaseConnection connection) throws SQLException {
        var sample = connection
                .query(COUNT, row -> new Sample(row.getLong(1), row.getLong(2)))
                .getFirst();
        return sample.rows() <= EXACT_LIMIT
                ? sample.actors()
                : Math.max(
                        sample.actors(),
                        connection.queryLong(ESTIMATE, connection.tables().name("actor")));
    }
}
