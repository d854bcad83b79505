package dev.casty.runtime.readmodel.projection;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.FailureTracker;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.Projector;
import dev.casty.stream.EventPosition;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Advances one partition of a projection. A failed batch is halved until the failing event is alone, so that everything
 * before it is committed. That event is then retried with backoff and without a limit, and becomes a stuck effect.
 */
final class ProjectionWorker {
    private static final int MAX_BATCH = 1_000;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String KEY = "next event";
    private static final int MAX_ERROR_LENGTH = 1_000;

    private final Projector projection;
    private final int number;
    private final LogStore.Cursor cursor;
    private final LogStore.Handler handler;
    private final FailureTracker failures;
    private final SystemEffects effects;
    private final boolean isNotified;

    private int batch = MAX_BATCH;
    private @Nullable LogRecord current;

    /** With {@code isNotified}, the worker doesn't poll, because it is woken whenever an event is logged. */
    ProjectionWorker(
            Projector projection,
            int number,
            LogStore.Cursor cursor,
            LogStore.Handler handler,
            SystemEffects effects,
            boolean isNotified) {
        this.projection = projection;
        this.number = number;
        this.cursor = cursor;
        this.handler = handler;
        this.effects = effects;
        this.isNotified = isNotified;
        failures = new FailureTracker("the event log", projection.projectionClass(), effects);
    }

    /** Runs one transaction, and returns the nanoseconds until the next. */
    long step() {
        long backoff = failures.waitNanos(KEY);
        if (backoff > 0) {
            return backoff;
        }
        current = null;
        try {
            boolean hasMoved = cursor.advance(number, batch, (record, connection) -> {
                current = record;
                handler.handle(record, connection);
            });
            failures.clear(KEY);
            batch = Math.min(MAX_BATCH, 2 * batch);
            return hasMoved ? 0 : isNotified ? -1 : POLL_NANOS;
        } catch (Exception | Error e) {
            return failed(e);
        }
    }

    private long failed(Throwable cause) {
        var event = current;
        if (event != null && batch > 1) {
            batch /= 2;
            return 0;
        }
        var what = event == null
                ? "the next event"
                : StoredState.withoutPackage(event.type()) + " number " + new EventPosition(event.position()).number()
                        + " of " + event.emitter();
        var attempts = failures.failed(
                new FailureTracker.Subject(KEY, "the projection " + projection.name(), what),
                RetryPolicy.EXTERNAL,
                false,
                cause);
        if (attempts.total() == 1) {
            LoggerFactory.getLogger(projection.projectionClass())
                    .warn(
                            "The projection {} failed on {}. Later events wait while it is retried",
                            projection.name(),
                            what,
                            cause);
        }
        try {
            cursor.reportFailure(
                    number, Descriptions.abbreviate(what + ": " + Descriptions.withRootCause(cause), MAX_ERROR_LENGTH));
        } catch (JournalException unavailable) {
            // The failure is still reported in this process.
        }
        return Math.max(1, attempts.waitNanos(effects.clock().nanoTime()));
    }

    void endBackoff() {
        failures.endBackoff(KEY);
    }

    void close() {
        failures.close(true);
    }
}
