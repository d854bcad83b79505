package dev.casty.postgres.journal.query;

import dev.casty.journal.KeyPage;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lists and counts the keys in the table of actors. */
public final class StoredKeys {
    private static final int PAGE = 10_000;
    private static final String KEYS = "SELECT key FROM {actor} WHERE deleted_at IS NULL AND ";

    /** In the collation "C", the keys with a prefix are adjacent, so the first other key ends the listing. */
    private static final String WITH_PREFIX =
            "SELECT key FROM {actor} WHERE key >= ? AND key > ?" + " AND deleted_at IS NULL ORDER BY key LIMIT ";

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

    private StoredKeys() {}

    /** Lists the keys that have a state. */
    public static List<String> list(DatabaseConnection connection, RangeFilter ranges) throws SQLException {
        if (ranges != RangeFilter.ALL) {
            return connection.queryStrings(KEYS + ranges.condition(), ranges.parametersBefore());
        }
        // In pages, because a single statement over a large table would exceed the timeout.
        var keys = new ArrayList<String>();
        List<String> page;
        do {
            page = connection.queryStrings(
                    KEYS + (keys.isEmpty() ? "key >= ?" : "key > ?") + " ORDER BY key LIMIT " + PAGE,
                    keys.isEmpty() ? "" : keys.getLast());
            keys.addAll(page);
        } while (page.size() == PAGE);
        return keys;
    }

    /** Lists one page of the keys that have a state and a prefix, with a range scan of the primary key. */
    public static KeyPage page(DatabaseConnection connection, String prefix, String cursor, int limit)
            throws SQLException {
        var keys = connection.queryStrings(WITH_PREFIX + limit, prefix, cursor);
        return KeyPage.ofSorted(
                keys.stream().takeWhile(key -> key.startsWith(prefix)).toList(), limit);
    }

    /**
     * Counts the actors that have a state, in constant time. The count is exact for a small table. For a large one it
     * comes from PostgreSQL's statistics, and includes the actors that were deleted within the last day.
     */
    public static long count(DatabaseConnection connection) throws SQLException {
        var sample = connection.queryOne(COUNT, row -> new Sample(row.getLong(1), row.getLong(2)));
        return sample.rows() <= EXACT_LIMIT
                ? sample.actors()
                : Math.max(
                        sample.actors(),
                        connection.queryLong(ESTIMATE, connection.tables().name("actor")));
    }
}
