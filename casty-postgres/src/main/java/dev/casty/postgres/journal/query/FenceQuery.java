package dev.casty.postgres.journal.query;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Raises the fencing token of a range, and returns the greatest token that the range has had. */
public final class FenceQuery extends Query<Long> {
    /** Waits for writes with older tokens, which hold a share lock. Rows are locked in order to avoid deadlocks. */
    private static final String FENCE = """
        INSERT INTO {fence} AS f (range, token)
        SELECT g.range, g.token FROM unnest(?::integer[], ?::bigint[]) AS g (range, token) ORDER BY g.range
        ON CONFLICT (range) DO UPDATE SET token = greatest(f.token, excluded.token) RETURNING f.range, f.token
        """;

    private final int range;
    private final long token;

    /** A token below the generation could never write, so its owner is told to choose a greater one. */
    private final long minimum;

    public FenceQuery(int range, long token, Context context) {
        super(context);
        this.range = range;
        this.token = token;
        minimum = context.generations().current();
    }

    @Override
    public Long execute(DatabaseConnection connection) throws SQLException {
        return resultFrom(raise(connection, List.of(this)));
    }

    /** Completes several queries with one statement. */
    static void runAll(DatabaseConnection connection, List<FenceQuery> queries) throws SQLException {
        var greatest = raise(connection, queries);
        queries.forEach(each -> each.complete(each.resultFrom(greatest)));
    }

    private long resultFrom(Map<Integer, Long> greatest) {
        return Math.max(greatest.getOrDefault(range, token), minimum);
    }

    private static Map<Integer, Long> raise(DatabaseConnection connection, List<FenceQuery> queries)
            throws SQLException {
        var tokens = new TreeMap<Integer, Long>();
        queries.forEach(each -> tokens.merge(each.range, each.token, Math::max));
        var greatest = connection.query(
                FENCE,
                row -> Map.entry(row.getInt(1), row.getLong(2)),
                tokens.keySet().stream().mapToInt(each -> each).toArray(),
                tokens.values().stream().mapToLong(each -> each).toArray());
        return greatest.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
