package dev.casty.runtime.cell.budget;

import static dev.casty.runtime.cell.budget.PinnedActors.sizeText;

import dev.casty.Health;
import dev.casty.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Lowers the memory budget while the heap is nearly full, whatever the estimates say. Each collection that leaves the
 * heap nearly full sets a ceiling of half of what the actors use. The ceiling then rises with time, because an
 * application that has recovered may not collect its old generation again for hours.
 *
 * <p>If the heap is still nearly full when most actors have left, the application's own data fills it, and further
 * evictions would only cost reads. That level becomes the baseline, and only growth well beyond it lowers the budget
 * again. Not thread-safe, except for {@link #ceilingBytes}.
 */
final class Backstop {
    private static final double NEARLY_FULL = 0.85;

    /** The share of the heap above the baseline that may fill up in any case. */
    private static final double HEADROOM_SHARE = 1.0 / 3;

    /** Room for a few actors, so that requests make progress. */
    private static final long MIN_CEILING_BYTES = 16 << 10;

    /** A concurrent collector still counts the actors that have left since its cycle began. */
    private static final long COLLECTOR_LAG_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The longest time for which a lowered ceiling waits for a collection that shows its effect. */
    private static final int MAX_HOLD_SECONDS = 60;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long NONE = Long.MAX_VALUE;

    private final HeapGauge gauge;
    private final Clock clock;

    private volatile long ceilingBytes = NONE;
    private long nextPollNanos;
    private int holdSeconds;

    /** The live heap without the actors, or 0 if it is unknown. */
    private long baselineBytes;

    /** The most that the actors have used in a nearly full heap, since the baseline was set. */
    private long peakBytes;

    /** When the heap was last nearly full with a good part of that peak in use. */
    private long occupiedNanos;

    private Health.@Nullable Reason warning;

    Backstop(HeapGauge gauge, Clock clock) {
        this.gauge = gauge;
        this.clock = clock;
        nextPollNanos = clock.nanoTime();
    }

    long ceilingBytes() {
        return ceilingBytes;
    }

    /** Reacts to the latest collection, and adds a log line to {@code calls} when a shortage begins. */
    void check(long usedBytes, List<Runnable> calls) {
        if (clock.nanoTime() - nextPollNanos < 0) {
            return;
        }
        nextPollNanos = clock.nanoTime() + POLL_NANOS;
        var heap = gauge.poll();
        if (heap == null) {
            return;
        }
        baselineBytes = Math.min(baselineBytes, heap.liveBytes());
        if (!isNearlyFull(heap)) {
            holdSeconds = 0;
            return;
        } else if (usedBytes > Math.max(peakBytes / 8, MIN_CEILING_BYTES)) {
            occupiedNanos = clock.nanoTime();
        } else if (warning == null || clock.nanoTime() - occupiedNanos > COLLECTOR_LAG_NANOS) {
            baselineBytes = heap.liveBytes();
            lift();
            return;
        }
        peakBytes = Math.max(peakBytes, usedBytes);
        holdSeconds = MAX_HOLD_SECONDS;
        ceilingBytes = Math.clamp(usedBytes / 2, MIN_CEILING_BYTES, ceilingBytes);
        if (warning == null) {
            var text = describe(heap, usedBytes);
            warning = Health.Reason.warning(text, clock.instant());
            calls.add(() -> LoggerFactory.getLogger(MemoryBudget.class).warn(text));
        }
    }

    private boolean isNearlyFull(HeapGauge.Reading heap) {
        return heap.liveBytes() > heap.oldCapacityBytes() * NEARLY_FULL
                && heap.liveBytes() - baselineBytes > (heap.capacityBytes() - baselineBytes) * HEADROOM_SHARE;
    }

    /** Raises the ceiling by an eighth, until it reaches the configured limit. Called once a second. */
    void relax(long limitBytes) {
        long current = ceilingBytes;
        if (holdSeconds > 0) {
            holdSeconds--;
        } else if (current >= limitBytes - current / 8) {
            lift();
        } else {
            ceilingBytes = current + current / 8;
        }
    }

    private void lift() {
        ceilingBytes = NONE;
        peakBytes = 0;
        warning = null;
    }

    Optional<Health.Reason> health() {
        return Optional.ofNullable(warning);
    }

    private static String describe(HeapGauge.Reading heap, long usedBytes) {
        return "the memory budget is reduced, because the heap is nearly full: " + sizeText(heap.liveBytes()) + " of "
                + sizeText(heap.capacityBytes()) + " survived a garbage collection, with keyed actors estimated at "
                + sizeText(usedBytes) + ". Actors are passivated early. Raise the heap, or lower memoryBudget";
    }
}
