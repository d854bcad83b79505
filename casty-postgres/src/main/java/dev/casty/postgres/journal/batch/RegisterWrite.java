package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Writes keys that several nodes may write concurrently. The sequence number is compared under the row lock, so exactly
 * one node succeeds. A statement has one entry per key, and locks the rows in key order.
 */
public final class RegisterWrite {
    private static final String GIVEN = """
        WITH given AS MATERIALIZED (
            SELECT *, -1 AS range, sequence - 1 AS expected, 1 AS pieces
            FROM unnest(?::text[], ?::bigint[], ?::boolean[], ?::boolean[], ?::integer[], ?::bytea[], ?::bigint[])
                AS g (key, sequence, clears, snapshot, entries, payload, wake)
        )
        """;

    /** The statement's snapshot must have the previous entry too, because the rows of entries are found through it. */
    private static final String CANDIDATES = """
        given g WHERE g.sequence = 1 OR (SELECT k.sequence FROM {actor} k WHERE k.key = g.key) = g.expected
        ORDER BY g.key
        """;

    private static final String FOLLOWS =
            "a.sequence = excluded.sequence - 1 OR excluded.sequence = 1 AND a.deleted_at IS NOT NULL";

    private static final String STATEMENT =
            GIVEN + RunSql.upsert(CANDIDATES, FOLLOWS) + RunSql.entries(true) + "SELECT key FROM actor";

    private RegisterWrite() {}

    /** Returns the keys that were written. The other runs don't follow the last entry of their key. */
    public static Set<String> execute(DatabaseConnection connection, List<EntryRun> runs) throws SQLException {
        int size = runs.size();
        var clears = new boolean[size];
        var snapshots = new boolean[size];
        for (int i = 0; i < size; i++) {
            clears[i] = runs.get(i).clears();
            snapshots[i] = runs.get(i).isSnapshot();
        }
        return Set.copyOf(connection.queryStrings(
                STATEMENT,
                runs.stream().map(EntryRun::key).toArray(String[]::new),
                runs.stream().mapToLong(EntryRun::sequence).toArray(),
                clears,
                snapshots,
                runs.stream().mapToInt(EntryRun::entries).toArray(),
                runs.stream().map(EntryRun::payload).toArray(byte[][]::new),
                runs.stream().mapToLong(EntryRun::wakeMillis).toArray()));
    }
}
