package dev.casty.postgres.readmodel;

import dev.casty.StateException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.readmodel.Backfill.Candidate;
import dev.casty.postgres.readmodel.ViewBackfill.Row;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for evidence that the rows of an earlier release of Casty don't mean what this release's rows mean. Thread-safe.
 *
 * <p>Those releases record neither the state version nor what has changed a fingerprint, so only recomputing the rows can
 * tell. The first query compares a sample, and the {@link Upkeep} compares all rows for as long as queries rely on them.
 * Unlike a backfill, an audit writes nothing, so it also runs during a rolling upgrade.
 */
final class ViewAudit {
    private static final Logger LOG = LoggerFactory.getLogger(ViewAudit.class);
    private static final int SAMPLE_ROWS = 1_000;
    private static final Duration MAX_SAMPLE_TIME = Duration.ofSeconds(2);

    /** The pause after a full comparison, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 10;

    private static final String LISTED = "listed";

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String CANDIDATES = """
        SELECT a.key, a.changed_at::text, r.xmin::text
        FROM changed a, LATERAL (SELECT xmin, version FROM %s WHERE key = a.key OFFSET 0) r WHERE r.version <> %d
        """;

    /** A row that was replaced after its state was read proves nothing. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String DIFFERENCES = """
        SELECT DISTINCT d.name FROM (SELECT %s, unnest(?::text[]) AS seen) s,
            LATERAL (SELECT * FROM %s WHERE key = s.key AND xmin::text = s.seen OFFSET 0) r,
            LATERAL (VALUES ('listed', r.listed <> s.listed)%s) d (name, differs)
        WHERE d.differs
        """;

    private final KeyType<?> key;
    private final ViewTable table;
    private final String differences;
    private final Set<String> differing = ConcurrentHashMap.newKeySet();
    private final ReentrantLock sampling = new ReentrantLock();

    private volatile boolean hasSample;
    private volatile boolean isReliedOn;
    private volatile long dueAtNanos = System.nanoTime();

    ViewAudit(KeyType<?> key, ViewTable table) {
        this.key = key;
        this.table = table;
        differences = DIFFERENCES.formatted(
                table.arrays(),
                table.placeholder(),
                table.each(column -> "('%1$s', r.%1$s IS DISTINCT FROM %2$s)"
                        .formatted(column.name(), column.from("s." + column.name()))));
    }

    boolean hasSample() {
        return hasSample;
    }

    /** Compares the first rows, unless that has been done. */
    void sample(ConnectionPool pool, ViewStore.RowSource source) {
        sampling.lock();
        try {
            if (!hasSample) {
                long deadline = System.nanoTime() + MAX_SAMPLE_TIME.toNanos();
                hasSample = pool.run(
                        "a query on the view " + table.view().name(),
                        connection -> compare(
                                connection,
                                source,
                                rows -> rows >= SAMPLE_ROWS || (rows > 0 && System.nanoTime() - deadline > 0)));
            }
        } finally {
            sampling.unlock();
        }
    }

    /** Returns whether the rows compared so far list the right actors, and have the right values in these columns. */
    boolean confirms(int[] columns) {
        boolean isConfirmed = hasSample
                && !differing.contains(LISTED)
                && IntStream.of(columns)
                        .noneMatch(each ->
                                differing.contains(table.columns().get(each).name()));
        if (isConfirmed) {
            isReliedOn = true;
        }
        return isConfirmed;
    }

    boolean isDue() {
        return isReliedOn && System.nanoTime() - dueAtNanos >= 0;
    }

    void compareAll(DatabaseConnection connection, ViewStore.RowSource source) throws SQLException {
        isReliedOn = false;
        long begin = System.nanoTime();
        if (!compare(connection, source, rows -> false)) {
            differing.add(LISTED);
        }
        long end = System.nanoTime();
        dueAtNanos = end + PAUSE_FACTOR * (end - begin);
    }

    /** Compares rows until their number is enough. Returns false if this release can't compute them. */
    private boolean compare(DatabaseConnection connection, ViewStore.RowSource source, IntPredicate isEnough)
            throws SQLException {
        try {
            new Backfill<>(connection, new Comparison(connection, source, isEnough)).checkClass(key, Backfill.EVER);
            return true;
        } catch (StateException e) { // the backfill reports it
            LOG.debug(
                    "The rows of the view {} could not be compared",
                    table.view().name(),
                    e);
            return false;
        }
    }

    private final class Comparison implements Backfill.Target<Row> {
        private final DatabaseConnection connection;
        private final ViewBackfill rows;
        private final IntPredicate isEnough;
        private int compared;

        Comparison(DatabaseConnection connection, ViewStore.RowSource source, IntPredicate isEnough) {
            this.connection = connection;
            this.isEnough = isEnough;
            rows = new ViewBackfill(connection, key, table, source);
        }

        @Override
        public String candidates() {
            return CANDIDATES.formatted(table.placeholder(), table.rowVersion());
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
            var found = connection.query(
                    differences, row -> row.getString(1), rows.parameters(batch).toArray());
            differing.addAll(found);
            compared += batch.size();
            return 0;
        }

        @Override
        public @Nullable Row refused(Row row, SQLException error) {
            return null;
        }

        @Override
        public boolean isDone() {
            return differing.contains(LISTED) || isEnough.test(compared);
        }
    }
}
