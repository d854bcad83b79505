package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The fast path for a batch. It checks each sequence number by writing the actor's row, instead of looking it up first.
 * If anything doesn't match, nothing is committed, and {@link BatchWrite} finds out why. Not thread-safe.
 *
 * <p>PostgreSQL initializes every node of a plan on each execution, which takes as long as writing a dozen changes. The
 * statement therefore has only the parts that the batch needs.
 */
public final class OptimisticWrite {
    /** The SQLSTATE with which {@link #ALL_CHANGED} aborts the transaction. */
    private static final String DIVISION_BY_ZERO = "22012";

    /** The SQLSTATE with which {@link RunSql#create} fails if an actor has a row, even that of a deleted state. */
    private static final String UNIQUE_VIOLATION = "23505";

    /** The ranges stay locked until the commit, and are locked in order to avoid deadlocks. */
    private static final String TOKENS_MATCH = """
        AND ARRAY (SELECT token FROM {fence} WHERE range = ANY (?::integer[]) ORDER BY range FOR SHARE) = ?::bigint[]
        """;

    private static final String CREATED =
            ", created AS MATERIALIZED (SELECT " + RunColumns.SELECT_LIST + " FROM batch)";
    private static final String CHANGED = "(SELECT " + RunColumns.SELECT_LIST + " FROM batch)";

    private static final String ALL_CHANGED = "1 / ((SELECT count(*) FROM accepted) = ?)::integer";

    /** The number of batches without a {@link TailUpdate} after one that was not written, as happens with large states. */
    private static final int TAIL_BACKOFF_BATCHES = 64;

    private final DatabaseConnection connection;
    private final Map<Shape, String> statements = new HashMap<>();
    private int tailBackoff;

    /** The parts that a batch needs. Its statement returns a row if the lease, the counter and the tokens match. */
    private record Shape(
            boolean claims, boolean creates, boolean changes, boolean onlyTails, boolean clears, String sides) {
        String sql() {
            var update = onlyTails ? TailUpdate.SQL : RunSql.update(CHANGED) + RunSql.entries(clears);
            return String.join(
                    "\n",
                    onlyTails ? "WITH changed AS MATERIALIZED (SELECT " + RunColumns.SELECT_LIST + ")," : "WITH",
                    BatchCounter.ADVANCE,
                    onlyTails ? TailUpdate.SUFFICES : "",
                    claims ? TOKENS_MATCH : "",
                    "RETURNING 1)",
                    creates ? CREATED + RunSql.create() : "",
                    changes ? update : "",
                    sides,
                    "SELECT " + (changes ? ALL_CHANGED : "1") + " FROM batch");
        }
    }

    public OptimisticWrite(DatabaseConnection connection) {
        this.connection = connection;
    }

    /**
     * Writes all runs or none, and returns whether they were written.
     *
     * @param counter the parameters of {@link BatchCounter#ADVANCE}
     * @param loads supplies the queries for each round trip
     */
    public boolean execute(List<EntryRun> runs, SideRows sides, List<Object> counter, Supplier<List<Piggyback>> loads)
            throws SQLException {
        var created = new ArrayList<EntryRun>();
        var changed = new ArrayList<EntryRun>(runs.size());
        boolean clears = false;
        for (var run : runs) {
            if (!run.fitsInOneRow()) {
                return false;
            } else if (run.expected() == 0) {
                created.add(run);
            } else {
                changed.add(run);
                clears |= run.clears();
            }
        }
        var claims = new ClaimColumns(runs);
        boolean onlyTails = tailBackoff == 0 && TailUpdate.isWorthTrying(changed);
        var shape = new Shape(
                !claims.isEmpty(),
                !created.isEmpty(),
                !changed.isEmpty(),
                onlyTails,
                clears && !onlyTails,
                sides.sql());

        var parameters = new ArrayList<>(counter);
        parameters.addAll(claims.parameters());
        if (shape.creates()) {
            parameters.addAll(new RunColumns(created).parameters());
        }
        if (shape.changes()) {
            parameters.addAll(onlyTails ? 0 : parameters.size(), new RunColumns(changed).parameters());
        }
        parameters.addAll(sides.parameters());
        if (shape.changes()) {
            parameters.add(changed.size());
        }
        boolean isWritten = send(statements.computeIfAbsent(shape, Shape::sql), parameters, loads.get());
        if (onlyTails && !isWritten) {
            tailBackoff = TAIL_BACKOFF_BATCHES;
            return execute(runs, sides, counter, loads);
        }
        tailBackoff = Math.max(0, tailBackoff - 1);
        return isWritten;
    }

    private boolean send(String sql, List<Object> parameters, List<Piggyback> loads) throws SQLException {
        try {
            return !connection.queryWith(loads, sql, row -> true, parameters).isEmpty();
        } catch (SQLException e) {
            boolean mayBeDueToLoads = !loads.isEmpty() && SqlErrorKind.of(e) == SqlErrorKind.REFUSED;
            if (DIVISION_BY_ZERO.equals(e.getSQLState())
                    || UNIQUE_VIOLATION.equals(e.getSQLState())
                    || mayBeDueToLoads) {
                return false;
            }
            throw e;
        }
    }
}
