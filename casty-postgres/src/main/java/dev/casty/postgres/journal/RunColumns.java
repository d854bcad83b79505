package dev.casty.postgres.journal;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Converts runs of entries to one array per column, as the parameters of {@link BatchStatement#RUNS}. */
final class RunColumns {
    private final List<Run> runs;
    private final byte[][] payloads;

    RunColumns(List<Run> runs) {
        this.runs = runs;
        payloads = runs.stream().map(Run::payload).toArray(byte[][]::new);
    }

    /** Returns whether every payload fits in one row. */
    boolean areSmall() {
        return Arrays.stream(payloads).allMatch(each -> each.length <= Pieces.BYTES);
    }

    /** Returns the arrays, which contain only the first piece of each payload. */
    List<Object> parameters() {
        int size = runs.size();
        var clears = new boolean[size];
        var snapshots = new boolean[size];
        var pieces = new int[size];
        var firstPieces = new byte[size][];
        for (int i = 0; i < size; i++) {
            clears[i] = runs.get(i).clears();
            snapshots[i] = runs.get(i).isSnapshot();
            pieces[i] = Pieces.count(payloads[i]);
            firstPieces[i] = Pieces.piece(payloads[i], 0);
        }
        return List.of(
                runs.stream().map(Run::key).toArray(String[]::new),
                runs.stream().mapToInt(Run::range).toArray(),
                runs.stream().mapToLong(Run::expected).toArray(),
                runs.stream().mapToLong(Run::sequence).toArray(),
                clears,
                snapshots,
                runs.stream().mapToInt(Run::entries).toArray(),
                pieces,
                firstPieces,
                runs.stream().mapToLong(Run::wakeMillis).toArray());
    }

    /** Inserts the pieces that {@link #parameters} leaves out. */
    void writeRemainingPieces(DatabaseConnection connection) throws SQLException {
        for (int i = 0; i < payloads.length; i++) {
            Pieces.writeRest(connection, runs.get(i), payloads[i]);
        }
    }
}
