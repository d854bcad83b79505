package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Converts runs of entries to one array per column, as the parameters of {@link BatchStatement#RUNS}. */
public final class RunColumns {
    /** Has the same parameters, and is cheaper than a {@code FROM} clause, which stores a copy of each array. */
    static final String SELECT_LIST = """
        unnest(?::text[]) AS key, unnest(?::integer[]) AS range, unnest(?::bigint[]) AS expected,
        unnest(?::bigint[]) AS sequence, unnest(?::boolean[]) AS clears, unnest(?::boolean[]) AS snapshot,
        unnest(?::integer[]) AS entries, unnest(?::integer[]) AS pieces, unnest(?::bytea[]) AS payload,
        unnest(?::bigint[]) AS wake
        """;

    private final List<EntryRun> runs;
    private final byte[][] payloads;

    public RunColumns(List<EntryRun> runs) {
        this.runs = runs;
        payloads = new byte[runs.size()][];
        Arrays.setAll(payloads, i -> runs.get(i).payload());
    }

    /** Returns the arrays, which contain only the first piece of each payload. */
    public List<Object> parameters() {
        int size = runs.size();
        var keys = new String[size];
        var ranges = new int[size];
        var expected = new long[size];
        var sequences = new long[size];
        var clears = new boolean[size];
        var snapshots = new boolean[size];
        var entries = new int[size];
        var pieces = new int[size];
        var firstPieces = new byte[size][];
        var wakeTimes = new long[size];
        for (int i = 0; i < size; i++) {
            var run = runs.get(i);
            keys[i] = run.key();
            ranges[i] = run.storedRange();
            expected[i] = run.expected();
            sequences[i] = run.sequence();
            clears[i] = run.clears();
            snapshots[i] = run.isSnapshot();
            entries[i] = run.entries();
            pieces[i] = PayloadChunks.count(payloads[i]);
            firstPieces[i] = PayloadChunks.piece(payloads[i], 0);
            wakeTimes[i] = run.wakeMillis();
        }
        return List.of(keys, ranges, expected, sequences, clears, snapshots, entries, pieces, firstPieces, wakeTimes);
    }

    /** Inserts the pieces that {@link #parameters} leaves out. */
    public void writeRemainingPieces(DatabaseConnection connection) throws SQLException {
        for (int i = 0; i < payloads.length; i++) {
            PayloadChunks.writeRest(connection, runs.get(i), payloads[i]);
        }
    }
}
