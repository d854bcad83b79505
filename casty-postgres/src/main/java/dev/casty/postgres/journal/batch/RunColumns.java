package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Converts runs of entries to one array per column, as the parameters of {@link BatchStatement#RUNS}. */
public final class RunColumns {
    private final List<EntryRun> runs;
    private final byte[][] payloads;

    public RunColumns(List<EntryRun> runs) {
        this.runs = runs;
        payloads = runs.stream().map(EntryRun::payload).toArray(byte[][]::new);
    }

    /** Returns whether every payload fits in one row. */
    boolean areSmall() {
        return Arrays.stream(payloads).allMatch(each -> each.length <= PayloadChunks.BYTES);
    }

    /** Returns the arrays, which contain only the first piece of each payload. */
    public List<Object> parameters() {
        int size = runs.size();
        var clears = new boolean[size];
        var snapshots = new boolean[size];
        var pieces = new int[size];
        var firstPieces = new byte[size][];
        for (int i = 0; i < size; i++) {
            clears[i] = runs.get(i).clears();
            snapshots[i] = runs.get(i).isSnapshot();
            pieces[i] = PayloadChunks.count(payloads[i]);
            firstPieces[i] = PayloadChunks.piece(payloads[i], 0);
        }
        return List.of(
                runs.stream().map(EntryRun::key).toArray(String[]::new),
                runs.stream().mapToInt(EntryRun::range).toArray(),
                runs.stream().mapToLong(EntryRun::expected).toArray(),
                runs.stream().mapToLong(EntryRun::sequence).toArray(),
                clears,
                snapshots,
                runs.stream().mapToInt(EntryRun::entries).toArray(),
                pieces,
                firstPieces,
                runs.stream().mapToLong(EntryRun::wakeMillis).toArray());
    }

    /** Inserts the pieces that {@link #parameters} leaves out. */
    public void writeRemainingPieces(DatabaseConnection connection) throws SQLException {
        for (int i = 0; i < payloads.length; i++) {
            PayloadChunks.writeRest(connection, runs.get(i), payloads[i]);
        }
    }
}
