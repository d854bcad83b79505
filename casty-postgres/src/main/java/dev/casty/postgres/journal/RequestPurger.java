package dev.casty.postgres.journal;

import static java.util.Objects.requireNonNull;

import dev.casty.journal.WakeTime;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.request.RequestPages;
import dev.casty.runtime.time.BackgroundLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the requests that have expired by both the runtime's clock and the database's, in small steps on the read
 * connections. Thread-safe.
 *
 * <p>It remembers the next expiry time, and contacts the database only once that has come. Each search starts there,
 * which skips the dead index entries of earlier steps. Once a minute it searches from the beginning, for the rows of
 * other processes and of commits whose outcome was unknown.
 */
final class RequestPurger implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestPurger.class);

    /** How often the clock is read. Rows that expire in between are deleted together. */
    private static final Duration TICK = Duration.ofMillis(500);

    private static final long SEARCH_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Maintenance maintenance;

    /** The earliest expiry time of the rows that this process has written since the last tick. */
    private final AtomicLong written = new AtomicLong(WakeTime.NEVER);

    private final AtomicReference<@Nullable LongSupplier> clock = new AtomicReference<>();
    private final BackgroundLoop loop =
            new BackgroundLoop("casty-postgres-request-purger", TICK, this::tick, this::failed);

    // Confined to the purger's thread.
    private long nextMillis = WakeTime.NEVER;
    private long nextSearchNanos = System.nanoTime();
    private boolean hasFailed;

    /** How far the database's clock was ahead of the monotonic one at the last step. */
    private long databaseOffsetMillis;

    RequestPurger(Maintenance maintenance) {
        this.maintenance = maintenance;
    }

    /** Starts the thread, or gives it another clock. */
    void start(LongSupplier expiredUpToMillis) {
        if (clock.getAndSet(expiredUpToMillis) == null) {
            loop.wake();
        }
    }

    /** Notes the expiry times in a batch. */
    void written(List<EntryRun> runs) {
        long earliest = WakeTime.NEVER;
        for (var run : runs) {
            for (var each : run.requests()) {
                earliest = Math.min(earliest, each.expiresMillis());
            }
        }
        written.accumulateAndGet(earliest, Math::min);
    }

    private void tick() {
        long writtenMillis = written.getAndSet(WakeTime.NEVER);
        if (System.nanoTime() - nextSearchNanos >= 0) {
            nextSearchNanos = System.nanoTime() + SEARCH_INTERVAL_NANOS;
            hasFailed = false;
            findNext(0);
        }
        nextMillis = Math.min(nextMillis, writtenMillis);
        long upToMillis = Math.min(requireNonNull(clock.get()).getAsLong(), monotonicMillis() + databaseOffsetMillis);
        for (boolean hasDeleted = !hasFailed; hasDeleted && nextMillis <= upToMillis && !loop.isStopped(); ) {
            long fromMillis = nextMillis;
            hasDeleted =
                    maintenance.await(connection -> RequestPages.deleteExpired(connection, fromMillis, upToMillis) > 0);
            findNext(fromMillis);
        }
    }

    private void findNext(long fromMillis) {
        var next = maintenance.await(connection -> RequestPages.nextExpiry(connection, fromMillis));
        nextMillis = next.millis();
        databaseOffsetMillis = next.nowMillis() - monotonicMillis();
    }

    private static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void failed(RuntimeException cause) {
        hasFailed = true;
        nextSearchNanos = System.nanoTime() + SEARCH_INTERVAL_NANOS;
        LOG.warn(
                "Deleting expired request ids failed, and will be retried in a minute: {}. They stay known"
                        + " until then. Check the database if this repeats",
                cause.getMessage());
    }

    /** Stops after the current step, which the readers complete when they are closed. */
    @Override
    public void close() {
        loop.stop();
    }
}
