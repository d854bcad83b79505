package dev.casty.postgres.readmodel;

import dev.casty.StateException;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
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

    private final KeyType<?> key;
    private final ViewTable table;
    private final Set<String> differing = ConcurrentHashMap.newKeySet();
    private final ReentrantLock sampling = new ReentrantLock();

    private volatile boolean hasSample;
    private volatile boolean isReliedOn;
    private volatile long dueAtNanos = System.nanoTime();

    ViewAudit(KeyType<?> key, ViewTable table) {
        this.key = key;
        this.table = table;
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
                && !differing.contains(RowComparison.LISTED)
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
            differing.add(RowComparison.LISTED);
        }
        long end = System.nanoTime();
        dueAtNanos = end + PAUSE_FACTOR * (end - begin);
    }

    /** Compares rows until their number is enough. Returns false if this release can't compute them. */
    private boolean compare(DatabaseConnection connection, ViewStore.RowSource source, IntPredicate isEnough)
            throws SQLException {
        var comparison = new RowComparison(
                connection,
                key,
                table,
                source,
                each -> differing.add(each.column()),
                rows -> differing.contains(RowComparison.LISTED) || isEnough.test(rows));
        try {
            new Backfill<>(connection, comparison).checkClass(key, Backfill.EVER);
            return true;
        } catch (StateException e) { // the backfill reports it
            LOG.debug(
                    "The rows of the view {} could not be compared",
                    table.view().name(),
                    e);
            return false;
        }
    }
}
