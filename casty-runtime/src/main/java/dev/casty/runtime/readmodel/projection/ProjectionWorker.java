package dev.casty.runtime.readmodel.projection;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.turn.CurrentWay;
import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.time.BackgroundLoop;
import dev.casty.runtime.time.IdleBackoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Advances one partition of a projection. A failed batch is repeated without its last event, and halved if it fails again,
 * until the failing event is the first of its transaction. That event is then retried with backoff and without a limit.
 */
final class ProjectionWorker {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final long POLL_NANOS = POLL_INTERVAL.toNanos();
    private static final String DEADLOCK = "40P01";
    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String LOCK_TIMEOUT = "55P03";
    private static final int MAX_CAUSES = 20;

    private final int number;
    private final int maxBatch;
    private final LogStore.Cursor cursor;
    private final LogStore.Handler handler;
    private final Parallelism parallelism;
    private final WorkerFailures failures;
    private final @Nullable IdleBackoff polls;

    private int batch;
    private @Nullable FailedBatch failedBatch;

    /** A failure that hasn't been attributed to an event yet. */
    private record FailedBatch(long lastId, Throwable cause) {}

    /** Without {@code polls}, the worker doesn't poll, because it is woken whenever an event is logged. */
    ProjectionWorker(
            int number,
            int maxBatch,
            LogStore.Cursor cursor,
            LogStore.Handler handler,
            Parallelism parallelism,
            WorkerFailures failures,
            @Nullable IdleBackoff polls) {
        this.number = number;
        this.maxBatch = maxBatch;
        this.cursor = cursor;
        this.handler = handler;
        this.parallelism = parallelism;
        this.failures = failures;
        this.polls = polls;
        batch = maxBatch;
    }

    /** Runs one transaction, and returns the nanoseconds until the next. */
    long step() {
        boolean isSerial = parallelism.isSerial();
        if (isSerial && number > 0) {
            failedBatch = null;
            failures.clear();
            return POLL_NANOS;
        }
        long backoff = failures.waitNanos();
        if (backoff > 0) {
            return backoff;
        }
        int scope = isSerial ? LogStore.ALL_PARTITIONS : number;
        var attempt = new Attempt();
        failures.beginAttempt();
        try {
            return finished(cursor.advance(scope, batch, attempt), attempt);
        } catch (Exception | Error e) {
            return failed(e, attempt, scope);
        } finally {
            failures.endAttempt();
        }
    }

    private long finished(LogStore.Advance outcome, Attempt attempt) {
        if (polls != null && outcome != LogStore.Advance.IDLE) {
            polls.reset();
        }
        switch (outcome) {
            case MOVED, CUT_SHORT -> {
                failures.clear();
                reportIfRecovered(attempt);
                batch = outcome == LogStore.Advance.MOVED
                        ? Math.min(maxBatch, 2 * batch)
                        : Math.max(1, attempt.applied);
                return 0;
            }
            case POSTPONED -> {
                failures.clear();
                return POLL_NANOS;
            }
            case IDLE -> failures.clear();
            case UNCOMMITTED_EVENT -> failures.blockedByWriter();
            case LOCKED -> {} // The other process may be failing on the same event.
        }
        return polls == null ? BackgroundLoop.UNTIL_WOKEN : polls.pauseNanos();
    }

    private void reportIfRecovered(Attempt attempt) {
        if (failedBatch != null && attempt.last != null && attempt.last.id() >= failedBatch.lastId()) {
            failures.batchRecovered(failedBatch.cause());
            failedBatch = null;
        }
    }

    private long failed(Throwable cause, Attempt attempt, int scope) {
        var event = attempt.last;
        if (scope != LogStore.ALL_PARTITIONS && hasState(cause, DEADLOCK)) {
            parallelism.deadlocked(cause);
            return 0;
        } else if (scope != LogStore.ALL_PARTITIONS && hasState(cause, SERIALIZATION_FAILURE)) {
            parallelism.conflicted(cause);
            return 0;
        } else if (event != null && attempt.applied > 1) {
            int smaller = failedBatch == null ? attempt.applied - 1 : attempt.applied / 2;
            failedBatch = new FailedBatch(event.id(), cause);
            batch = hasState(cause, LOCK_TIMEOUT) ? 1 : smaller;
            return 0;
        }
        failedBatch = null;
        var error = failures.failed(event, cause);
        try {
            cursor.reportFailure(scope, error);
        } catch (JournalException unavailable) {
            // The failure is still reported in this process.
        }
        return Math.max(1, failures.waitNanos());
    }

    private static boolean hasState(Throwable failure, String sqlState) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(each -> each instanceof SQLException error && sqlState.equals(error.getSQLState()));
    }

    /** Follows the progress of one transaction. */
    private final class Attempt implements LogStore.Handler {
        /** The number of events that were applied, including one whose handler has thrown. */
        private int applied;

        private @Nullable PendingEvent last;

        @Override
        public LogStore.Handling handle(LockedPartitions partitions, LogRecord record, Supplier<Connection> connection)
                throws Exception {
            var previous = last;
            last = PendingEvent.of(record, partitions);
            applied++;
            failures.handling(last);
            var handling = CurrentWay.asEffect(() -> handler.handle(partitions, record, connection));
            if (!(handling instanceof LogStore.Handling.Applied)) {
                last = previous;
                applied--;
            }
            return handling;
        }
    }
}
