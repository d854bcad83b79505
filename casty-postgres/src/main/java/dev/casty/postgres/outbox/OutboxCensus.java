package dev.casty.postgres.outbox;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows of the outbox table between transfers. It reads one short page at a time and then pauses, so that it
 * takes about a tenth of the poller's time at most, however large the table is. One thread may count, and any may read
 * the result.
 */
public final class OutboxCensus {
    /** How long a result remains current while no page is read. */
    static final Duration VALIDITY = Duration.ofSeconds(15);

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int PAUSE_PER_PAGE = 9;
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MIN_PAGE_ROWS = 256;
    private static final int MAX_PAGE_ROWS = 1 << 16;

    private static final String PAGE = """
        SELECT count(*), count(error), coalesce(extract(epoch FROM now() - min(enqueued_at)) * 1000, 0)::bigint,
            coalesce((SELECT receiver FROM {outbox} ORDER BY position LIMIT 1), ''),
            coalesce(min(message_type || ' to ' || receiver || ' in row ' || id || ': ' || error), ''), max(position)
        FROM (SELECT * FROM {outbox} WHERE position > ? ORDER BY position LIMIT ?) page
        """;

    /**
     * The contents of the table, or of a part of it.
     *
     * @param firstReceiver the receiver of the first row, or empty
     * @param exampleFailure the description of a failed row, or empty
     */
    public record Count(long rows, long failedRows, Duration oldest, String firstReceiver, String exampleFailure) {
        private static final Count ZERO = new Count(0, 0, Duration.ZERO, "", "");

        private Count plus(Count later) {
            return new Count(
                    rows + later.rows,
                    failedRows + later.failedRows,
                    oldest.compareTo(later.oldest) > 0 ? oldest : later.oldest,
                    later.firstReceiver,
                    exampleFailure.isEmpty() ? later.exampleFailure : exampleFailure);
        }
    }

    private record Page(Count count, long lastPosition) {}

    /**
     * The result that other threads read.
     *
     * @param count the last complete count, or null if there is none
     * @param failure why the last page could not be read, or null
     */
    private record Result(
            @Nullable Count count,
            long countedNanos,
            long lastPageNanos,
            @Nullable String failure) {}

    private final LongSupplier nanoTime;
    private volatile Result result;

    private Count partial = Count.ZERO;
    private long lastPosition = Long.MIN_VALUE;
    private int pageRows = MIN_PAGE_ROWS;
    private long dueNanos;
    private long intervalNanos = INTERVAL_NANOS;

    OutboxCensus(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        dueNanos = nanoTime.getAsLong();
        result = new Result(null, dueNanos, dueNanos, null);
    }

    /** Returns the contents of the table, or nothing if they are unknown. */
    public Optional<Count> current() {
        return currentOf(result);
    }

    private Optional<Count> currentOf(Result last) {
        boolean isCurrent = last.failure() == null && nanoTime.getAsLong() - last.lastPageNanos() < VALIDITY.toNanos();
        return Optional.ofNullable(isCurrent ? last.count() : null);
    }

    /** Returns the age of the oldest row, or the highest age that it can have if the contents are unknown. */
    public Duration oldestAge() {
        var last = result;
        var measured = last.count() == null ? Duration.ZERO : last.count().oldest();
        return currentOf(last).isPresent() ? measured : measured.plus(sinceCounted(last));
    }

    /** Returns the time since the last complete count, or since the census was created. */
    Duration sinceCounted() {
        return sinceCounted(result);
    }

    private Duration sinceCounted(Result last) {
        return Duration.ofNanos(nanoTime.getAsLong() - last.countedNanos());
    }

    /** Returns why the last page could not be read. */
    Optional<String> failure() {
        return Optional.ofNullable(result.failure());
    }

    /** Spaces the following counts at least this far apart. A shorter time than before makes the next one due. */
    void pace(long nanos) {
        long next = Math.max(INTERVAL_NANOS, nanos);
        dueNanos -= Math.max(0, intervalNanos - next);
        intervalNanos = next;
    }

    /** Reads the next page, if it is due. A failure makes the contents unknown, and may have broken the connection. */
    void advance(DatabaseConnection connection) {
        long start = nanoTime.getAsLong();
        if (start - dueNanos < 0) {
            return;
        }
        boolean isFinished = true;
        try {
            isFinished = add(connection.queryOne(PAGE, OutboxCensus::read, lastPosition, pageRows));
        } catch (SQLException e) {
            var last = result;
            result = new Result(last.count(), last.countedNanos(), last.lastPageNanos(), SqlErrorKind.describe(e));
        }
        long elapsed = nanoTime.getAsLong() - start;
        dueNanos = start
                + elapsed
                + Math.max(isFinished ? intervalNanos : 0, Math.min(PAUSE_PER_PAGE * elapsed, MAX_PAUSE_NANOS));
        if (elapsed > 2 * PAGE_NANOS) {
            pageRows = Math.max(MIN_PAGE_ROWS, pageRows / 2);
        } else if (elapsed < PAGE_NANOS && !isFinished) {
            pageRows = Math.min(MAX_PAGE_ROWS, pageRows * 2);
        }
        if (isFinished) {
            partial = Count.ZERO;
            lastPosition = Long.MIN_VALUE;
        }
    }

    /** Returns whether the page was the last one. */
    private boolean add(Page page) {
        partial = partial.plus(page.count());
        lastPosition = page.lastPosition();
        long now = nanoTime.getAsLong();
        var last = result;
        boolean isLast = page.count().rows() < pageRows;
        if (isLast) {
            result = new Result(partial, now, now, null);
        } else if (currentOf(last).isPresent()) {
            result = new Result(last.count(), last.countedNanos(), now, null);
        }
        return isLast;
    }

    private static Page read(ResultSet row) throws SQLException {
        var oldest = Duration.ofMillis(Math.max(0, row.getLong(3)));
        return new Page(
                new Count(row.getLong(1), row.getLong(2), oldest, row.getString(4), row.getString(5)), row.getLong(6));
    }
}
