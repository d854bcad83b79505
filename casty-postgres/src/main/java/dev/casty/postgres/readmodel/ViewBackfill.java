package dev.casty.postgres.readmodel;

import dev.casty.StateException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.query.BatchStateRead;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the actors of a class, which rewrites the rows that are missing or may be outdated. It stores no cursor: after
 * a kill, the rows that are done no longer qualify.
 *
 * <p>A row is replaced only if it is still the version that was seen before the state was read. An actor that changes in the
 * meantime either writes its row itself, or has the same row as before.
 */
final class ViewBackfill {
    private static final int KEYS_PER_SCAN = 2_000;
    private static final int ROWS_PER_WRITE = 200;
    private static final int MAX_TRIES = 100;

    /** Returns the candidates among the next keys, and the last of those keys even if it is no candidate. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String CANDIDATES = """
        WITH page AS MATERIALIZED (
            SELECT key, changed_at FROM {actor} WHERE key > ? AND key < ? ORDER BY key LIMIT %d
        )
        SELECT a.key, a.changed_at::text, r.xmin::text
        FROM page a LEFT JOIN LATERAL (SELECT xmin, version, changed_at FROM %s WHERE key = a.key OFFSET 0) r ON true
        WHERE a.changed_at >= ?::timestamptz AND (r.version, r.changed_at) IS DISTINCT FROM (%d, a.changed_at)
        UNION ALL SELECT max(key), NULL, NULL FROM page
        """;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String WRITE = """
        WITH given AS MATERIALIZED (
            SELECT %s, unnest(?::text[]) AS changed_at, unnest(?::text[]) AS seen
        ), gone AS (
            DELETE FROM %s r USING given s WHERE r.key = ANY (ARRAY [s.key]) AND r.xmin::text = s.seen RETURNING r.key
        )
        %s FROM given s
        WHERE (s.seen IS NULL OR (s.key IN (SELECT key FROM gone)) IS TRUE)
            AND EXISTS (SELECT FROM {actor} a WHERE a.key = s.key OFFSET 0)
        ON CONFLICT (key) DO NOTHING
        """;

    private final DatabaseConnection connection;
    private final KeyType<?> key;
    private final ViewTable table;
    private final ViewStore.RowSource rows;

    private long written;
    private @Nullable StateException failure;

    /** {@code changedAt} is null in the row that ends a page, and {@code seen} is null if the actor has no row. */
    private record Candidate(
            @Nullable String key,
            @Nullable String changedAt,
            @Nullable String seen) {}

    ViewBackfill(DatabaseConnection connection, KeyType<?> key, ViewTable table, ViewStore.RowSource rows) {
        this.connection = connection;
        this.key = key;
        this.table = table;
        this.rows = rows;
    }

    /**
     * Checks the actors that have changed since an SQL timestamp, and returns the number of rewritten rows.
     *
     * @throws StateException after the pass, if the row of any actor couldn't be computed
     */
    long run(String since) throws SQLException {
        var sql = CANDIDATES.formatted(
                KEYS_PER_SCAN, table.placeholder(), table.view().fingerprint());
        for (var scope : List.of("/", "shared:/")) {
            var prefix = scope + key.prefix();
            var end = prefix + Character.toString(Character.MAX_CODE_POINT);
            // The name of a key without parts is the prefix itself.
            var after = prefix.substring(0, prefix.length() - 1)
                    + (char) (prefix.charAt(prefix.length() - 1) - 1)
                    + Character.toString(Character.MAX_CODE_POINT);
            while (after != null) {
                var found = connection.query(
                        sql,
                        row -> new Candidate(row.getString(1), row.getString(2), row.getString(3)),
                        after,
                        end,
                        since);
                rewrite(found.stream()
                        .filter(each -> each.changedAt() != null && isKey(each.key(), scope))
                        .toList());
                after = found.stream()
                        .filter(each -> each.changedAt() == null)
                        .findFirst()
                        .orElseThrow()
                        .key();
            }
        }
        if (failure != null) {
            throw failure;
        }
        return written;
    }

    private boolean isKey(@Nullable String stored, String scope) {
        return stored != null && key.parse(stored.substring(scope.length())) != null;
    }

    private void rewrite(List<Candidate> candidates) throws SQLException {
        for (int next = 0; next < candidates.size(); ) {
            var batch = candidates.subList(next, Math.min(next + ROWS_PER_WRITE, candidates.size()));
            var states = BatchStateRead.leading(connection, keys(batch));
            var computed = new ArrayList<Candidate>();
            var values = new ArrayList<@Nullable List<@Nullable Object>>();
            for (int at = 0; at < states.size(); at++) {
                try {
                    values.add(rows.rowOf(
                            key,
                            Objects.requireNonNull(batch.get(at).key()),
                            states.get(at).entries()));
                    computed.add(batch.get(at));
                } catch (StateException e) {
                    failure = failure == null ? e : failure;
                }
            }
            write(computed, values, 1);
            next += states.size();
        }
    }

    private static List<String> keys(List<Candidate> candidates) {
        return candidates.stream()
                .map(each -> Objects.requireNonNull(each.key()))
                .toList();
    }

    /** Gives way to the journal's writer, which locks rows in another order. */
    private void write(List<Candidate> candidates, List<@Nullable List<@Nullable Object>> values, int tries)
            throws SQLException {
        var parameters = table.parameters(keys(candidates), values);
        parameters.add(candidates.stream().map(Candidate::changedAt).toArray(String[]::new));
        parameters.add(candidates.stream().map(Candidate::seen).toArray(String[]::new));
        try {
            written += connection.inTransaction(() -> {
                connection.execute("SET LOCAL lock_timeout = '50ms'");
                return connection.update(
                        WRITE.formatted(table.arrays(), table.placeholder(), table.insert("s.changed_at::timestamptz")),
                        parameters.toArray());
            });
        } catch (SQLException e) {
            if (!SqlErrorKind.isLockConflict(e) || tries == MAX_TRIES) {
                throw e;
            }
            write(candidates, values, tries + 1);
        }
    }
}
