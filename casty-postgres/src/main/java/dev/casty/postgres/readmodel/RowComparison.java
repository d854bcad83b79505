package dev.casty.postgres.readmodel;

import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.readmodel.Backfill.Candidate;
import dev.casty.postgres.readmodel.ViewBackfill.Row;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A pass that compares stored rows with recomputed ones, and writes nothing. */
final class RowComparison implements Backfill.Target<Row> {
    /** Stands for a column if only one of the rows lists the actor. */
    static final String LISTED = "listed";

    /** A row that was replaced after its state was read proves nothing. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String DIFFERENCES = """
        SELECT s.key, d.name, d.type, d.stored, d.computed FROM (SELECT %s, unnest(?::text[]) AS seen) s,
            LATERAL (SELECT * FROM %s WHERE key = s.key AND xmin::text = s.seen OFFSET 0) r,
            LATERAL (VALUES ('listed', r.listed <> s.listed, 'bool', NULL, NULL)%s)
                d (name, differs, type, stored, computed)
        WHERE d.differs
        """;

    private final DatabaseConnection connection;
    private final ViewTable table;
    private final ViewBackfill rows;
    private final Consumer<Difference> differences;
    private final long deadlineNanos;
    private boolean hasCompared;

    /**
     * A stored value that this release doesn't compute.
     *
     * @param mayBeOrder whether {@link IterationOrder} can explain it
     */
    record Difference(String key, String column, boolean mayBeOrder) {}

    /** After the first batch, the pass ends at the deadline, which is in {@link System#nanoTime}. */
    RowComparison(
            DatabaseConnection connection,
            KeyType<?> key,
            ViewTable table,
            ViewStore.RowSource source,
            Consumer<Difference> differences,
            long deadlineNanos) {
        this.connection = connection;
        this.table = table;
        this.differences = differences;
        this.deadlineNanos = deadlineNanos;
        rows = new ViewBackfill(connection, key, table, source);
    }

    @Override
    public @Nullable Row compute(Candidate actor, Stored state) {
        return rows.compute(actor, state);
    }

    @Override
    public long chars(Row row) {
        return rows.chars(row);
    }

    @Override
    public long write(List<Row> batch) throws SQLException {
        var sql = DIFFERENCES.formatted(
                table.arrays(),
                table.placeholder(),
                table.each(column -> "('%1$s', r.%1$s IS DISTINCT FROM %2$s, '%3$s', r.%1$s::text, s.%1$s)"
                        .formatted(column.name(), column.from("s." + column.name()), column.type())));
        connection
                .query(
                        sql,
                        row -> new Difference(
                                row.getString(1),
                                row.getString(2),
                                IterationOrder.explains(row.getString(3), row.getString(4), row.getString(5))),
                        rows.parameters(batch).toArray())
                .forEach(differences);
        hasCompared = true;
        return 0;
    }

    @Override
    public @Nullable Row refused(Row row, SQLException error) {
        return null;
    }

    @Override
    public boolean isDone() {
        return hasCompared && System.nanoTime() - deadlineNanos > 0;
    }
}
