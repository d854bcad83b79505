package dev.casty.runtime.cell.budget;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the actors to evict, so that a scan doesn't displace the busy ones (Karedla, Love and Wherry, "Caching
 * strategies to improve disk system performance", 1994). An actor starts on probation, and is protected if it is used
 * again. Only actors on probation are evicted.
 *
 * <p>A message doesn't move its actor, which would need a lock. As in CLOCK, the time of the last use is read when the
 * actor reaches the front of its segment. Not thread-safe.
 */
final class SegmentedLru {
    /** Messages this soon after an activation count as one use, such as a payment and the reply to its call. */
    private static final long CORRELATED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Segment probation = new Segment();
    private final Segment protectedOnes = new Segment();

    long bytes() {
        return probation.bytes() + protectedOnes.bytes();
    }

    void add(Resident resident, long nowNanos) {
        probation.addLast(resident, nowNanos);
    }

    /** Adds an actor that has refused its eviction. It is the next victim, unless it has been used since. */
    void addAsOldest(Resident resident) {
        probation.addFirst(resident);
    }

    /** Whether {@link #step} can lead to a victim. */
    boolean hasCandidates(long maxProtectedBytes) {
        return !probation.isEmpty() || protectedOnes.bytes() > maxProtectedBytes;
    }

    /** Examines one actor, and returns it if it is to be evicted. The caller must then move it to another segment. */
    @Nullable
    Resident step(long maxProtectedBytes, long nowNanos) {
        var excess = protectedOnes.bytes() > maxProtectedBytes ? protectedOnes.first() : null;
        if (excess != null) {
            (isUsedAfter(excess, 0) ? protectedOnes : probation).addLast(excess, nowNanos);
            return null;
        }
        var oldest = probation.first();
        // A fast scan turns the segment over in less than the usual period.
        if (oldest != null && isUsedAfter(oldest, Math.min(CORRELATED_NANOS, (nowNanos - oldest.sinceNanos) / 2))) {
            protectedOnes.addLast(oldest, nowNanos);
            return null;
        }
        return oldest;
    }

    private static boolean isUsedAfter(Resident resident, long nanosInSegment) {
        return resident.lastUseNanos(resident.sinceNanos) - resident.sinceNanos > nanosInSegment;
    }
}
