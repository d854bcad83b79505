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
    private static final String WRITE = """
        WITH given AS MATERIALIZED (
            SELECT * FROM unnest(?::text[], ?::bigint[], ?::boolean[], ?::boolean[], ?::integer[], ?::bytea[], ?::bigint[])
                AS g (key, sequence, clears, snapshot, entries, payload, wake)
        ), actor AS (
            INSERT INTO {actor} AS a (key, sequence, changed_at, deleted_at, wake_at)
            SELECT g.key, g.sequence, now(), CASE WHEN g.entries = 0 THEN now() END,
                timestamptz 'epoch' + nullif(g.wake, 0) * interval '1 millisecond'
            FROM given g WHERE g.sequence = 1 OR (SELECT true FROM {actor} k WHERE k.key = g.key) ORDER BY g.key
            ON CONFLICT (key) DO UPDATE SET sequence = excluded.sequence, changed_at = excluded.changed_at,
                deleted_at = excluded.deleted_at, wake_at = excluded.wake_at
                WHERE a.sequence = excluded.sequence - 1 OR excluded.sequence = 1 AND a.deleted_at IS NOT NULL
            RETURNING a.key
        ), cleared AS (
            DELETE FROM {entry} e USING actor a, given g
            WHERE g.key = a.key AND g.clears AND e.key = ANY (ARRAY [g.key]) RETURNING 1
        ), entry AS (
            INSERT INTO {entry} (key, sequence, piece, pieces, snapshot, entries, payload)
            SELECT g.key, g.sequence, 0, 1, g.snapshot, g.entries, g.payload
            FROM (SELECT count(*) FROM cleared) first, actor a JOIN given g ON g.key = a.key WHERE g.entries > 0
        )
        SELECT key FROM actor
        """;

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
        return Set.copyOf(connection.query(
                WRITE,
                row -> row.getString(1),
                runs.stream().map(EntryRun::key).toArray(String[]::new),
                runs.stream().mapToLong(EntryRun::sequence).toArray(),
                clears,
                snapshots,
                runs.stream().mapToInt(EntryRun::entries).toArray(),
                runs.stream().map(EntryRun::payload).toArray(byte[][]::new),
                runs.stream().mapToLong(EntryRun::wakeMillis).toArray()));
    }
}
