package dev.casty.runtime.actor.event;

import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.time.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the shed requests of each actor class, so that an overloaded node isn't also flooded with log lines. The first
 * request gets a warning at once, and the others a count every minute until a minute has none. Thread-safe.
 */
final class ShedLog {
    private static final long SUMMARY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final @Nullable Scheduler scheduler;
    private final Executor executor;
    private final Consumer<String> warnings;
    private final Map<Class<?>, Period> open = new LinkedHashMap<>();
    private boolean isClosed;

    /** The time until a class's next summary. */
    private static final class Period {
        final Cancellable end;
        long unlogged;

        Period(Cancellable end) {
            this.end = end;
        }
    }

    /** Summaries are written on {@code executor}. Without a scheduler, every request gets a warning. */
    ShedLog(@Nullable Scheduler scheduler, Executor executor, Consumer<String> warnings) {
        this.scheduler = scheduler;
        this.executor = executor;
        this.warnings = warnings;
    }

    void add(SystemEvent.RequestShed event, Class<?> actor) {
        if (!countIfOpen(actor)) {
            warnings.accept(Descriptions.name(event.message()) + " for " + event.path()
                    + " was shed because of overload, and is not handled. Lower the request rate, or use send or"
                    + " deliverTo for work that must not be dropped. Further shed requests for " + actor.getName()
                    + " are summarized");
        }
    }

    private synchronized boolean countIfOpen(Class<?> actor) {
        var period = open.get(actor);
        if (period == null) {
            begin(actor);
            return false;
        }
        period.unlogged++;
        return true;
    }

    private void begin(Class<?> actor) {
        if (scheduler != null && !isClosed) {
            open.put(actor, new Period(scheduler.schedule(SUMMARY_NANOS, () -> summarize(actor))));
        }
    }

    private void summarize(Class<?> actor) {
        long count = end(actor);
        if (count > 0) {
            executor.execute(() -> warnings.accept(summary(actor, count)));
        }
    }

    private synchronized long end(Class<?> actor) {
        var period = open.remove(actor);
        if (period == null || period.unlogged == 0) {
            return 0;
        }
        begin(actor);
        return period.unlogged;
    }

    private static String summary(Class<?> actor, long count) {
        return count + " more requests for " + actor.getName() + " were shed because of overload in the last minute";
    }

    /** Logs the requests that no summary has covered yet. */
    void close() {
        var summaries = new ArrayList<String>();
        synchronized (this) {
            isClosed = true;
            open.forEach((actor, period) -> {
                period.end.cancel();
                if (period.unlogged > 0) {
                    summaries.add(summary(actor, period.unlogged));
                }
            });
            open.clear();
        }
        summaries.forEach(warnings);
    }
}
