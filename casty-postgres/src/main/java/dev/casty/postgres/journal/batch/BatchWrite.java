package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes runs in one transaction: all of them, or none if one doesn't follow the last entry of its key. The same
 * statement verifies the lease and advances the {@link BatchCounter}.
 *
 * <p>Sequence numbers are read without a lock. That is safe because only the holder of the lease, or of the range's
 * fencing token, writes these keys, and those rows are locked.
 */
public final class BatchWrite {
    private final DatabaseConnection connection;
    private final List<EntryRun> runs;
    private final RunColumns columns;
    private final ClaimColumns claims;
    private final boolean clears;
    private final SideRows sides;
    private final List<Object> counter;

    /**
     * The result of a write. If nothing was written and both lists are empty, the lease or the counter has changed.
     *
     * @param outOfSequence the runs that don't follow the last entry of their key
     * @param superseded the runs whose range has another token
     */
    public record Outcome(boolean written, List<EntryRun> outOfSequence, List<EntryRun> superseded) {
        public static final Outcome WRITTEN = new Outcome(true, List.of(), List.of());
    }

    /**
     * Prepares a batch.
     *
     * @param counter the parameters of {@link BatchCounter#ADVANCE}
     */
    public BatchWrite(DatabaseConnection connection, List<EntryRun> runs, SideRows sides, List<Object> counter) {
        this.connection = connection;
        this.runs = runs;
        this.sides = sides;
        this.counter = counter;
        columns = new RunColumns(runs);
        clears = runs.stream().anyMatch(EntryRun::clears);
        claims = new ClaimColumns(runs);
    }

    public Outcome execute() throws SQLException {
        return runs.stream().allMatch(EntryRun::fitsInOneRow) ? write() : connection.inTransaction(this::writeInPieces);
    }

    private Outcome writeInPieces() throws SQLException {
        var outcome = write();
        if (outcome.written()) {
            columns.writeRemainingPieces(connection);
        }
        return outcome;
    }

    private Outcome write() throws SQLException {
        return connection.queryOne(BatchStatement.of(!claims.isEmpty(), clears, sides), this::outcome, parameters());
    }

    private Object[] parameters() {
        var parameters = new ArrayList<>(columns.parameters());
        parameters.addAll(claims.parameters());
        parameters.addAll(counter);
        parameters.addAll(sides.parameters());
        return parameters.toArray();
    }

    private Outcome outcome(ResultSet row) throws SQLException {
        if (row.getBoolean(1)) {
            return Outcome.WRITTEN;
        }
        var owned = numbers(row, 3).stream().map(claims::at).toList();
        return new Outcome(
                false,
                numbers(row, 2).stream().map(each -> runs.get(each - 1)).toList(),
                runs.stream()
                        .filter(each -> each.claim() != null && !owned.contains(each.claim()))
                        .toList());
    }

    private static List<Integer> numbers(ResultSet row, int column) throws SQLException {
        return List.of((Integer[]) row.getArray(column).getArray());
    }
}
