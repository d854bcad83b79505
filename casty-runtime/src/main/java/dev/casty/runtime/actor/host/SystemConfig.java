package dev.casty.runtime.actor.host;

import dev.casty.LimitOverride;
import dev.casty.Provisions;
import dev.casty.journal.Journal;
import dev.casty.schedule.Cron;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an actor system, as collected by its builder or by a cluster node.
 *
 * @param askTimeout the timeout for asks that don't specify one
 * @param journal stores the state of durable actors; null if there are none
 * @param listeners the listeners to register before any actor starts
 * @param provisions the dependencies to inject into constructors
 * @param holdsBackgroundWork whether reminders and redelivery wait until the application starts them
 * @param shutdownTimeout how long actors have to drain their mailboxes and stop before handlers are interrupted
 * @param limits the overrides of limits, of which the last for each name applies
 * @param memoryBudget the bytes that keyed actors may take; empty for a share of the heap
 * @param schedules the overrides of schedules, by name
 * @param poolSizes the overrides of the sizes of pools, by name
 */
public record SystemConfig(
        String name,
        Duration askTimeout,
        @Nullable Journal journal,
        List<SystemListener> listeners,
        Provisions provisions,
        boolean holdsBackgroundWork,
        Duration shutdownTimeout,
        List<LimitOverride> limits,
        OptionalLong memoryBudget,
        Map<String, Cron> schedules,
        Map<String, Integer> poolSizes) {
    public static final Duration DEFAULT_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    /** The monitor visits every worker once per millisecond. */
    private static final int MAX_WORKERS = 1024;

    /** Returns the default number of workers, which is one per available processor. */
    public static int defaultWorkers() {
        return Math.min(Runtime.getRuntime().availableProcessors(), MAX_WORKERS);
    }

    /** Returns the argument if it is a valid number of workers, and otherwise throws. */
    public static int checkWorkers(int workers) {
        if (workers < 1 || workers > MAX_WORKERS) {
            throw new IllegalArgumentException("workers must be between 1 and " + MAX_WORKERS + ", but was " + workers);
        }
        return workers;
    }

    /** Returns the argument if it is a valid memory budget, and otherwise throws. */
    public static long checkMemoryBudget(long bytes) {
        if (bytes <= 0) {
            throw new IllegalArgumentException("memoryBudget must be positive, but was " + bytes);
        }
        return bytes;
    }

    /** Returns the argument if it is a valid size of a pool, and otherwise throws. */
    public static int checkPoolSize(String name, int size) {
        Objects.requireNonNull(name, "name");
        if (size < 1) {
            throw new IllegalArgumentException("the size of the pool " + name + " must be at least 1, but was " + size);
        }
        return size;
    }

    /** Returns the argument if it is a valid shutdown timeout, and otherwise throws. */
    public static Duration checkShutdownTimeout(Duration shutdownTimeout) {
        if (!Objects.requireNonNull(shutdownTimeout, "shutdownTimeout").isPositive()) {
            throw new IllegalArgumentException("shutdownTimeout must be positive, but was " + shutdownTimeout);
        }
        return shutdownTimeout;
    }
}
