package dev.casty.runtime.storage.file;

import dev.casty.journal.Obstacle;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the problems that keep the file journal from accepting writes, for health checks. Updated by the writing
 * thread; readable by any.
 */
final class FileJournalHealth {
    /** A write that takes longer than this is reported as stalled, even if it succeeds later. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private volatile @Nullable Obstacle failure;
    private volatile @Nullable Obstacle rejection;
    private volatile @Nullable Obstacle spareFailure;
    /** The {@link System#nanoTime} at which the current write started, or 0 if none is in progress. */
    private volatile long writingSince;

    /** Records that the journal has failed permanently. */
    void failed(String message) {
        failure = new Obstacle(message, Instant.now(), true);
    }

    /** Records that a batch was rejected because the disk is full. */
    void batchRejected(String message) {
        rejection = first(rejection, message);
    }

    /** Records that a batch was synced. */
    void batchSynced() {
        if (rejection != null) {
            rejection = null;
        }
    }

    /** Records that the spare segment can't be allocated. */
    void spareFailed(String message) {
        spareFailure = first(spareFailure, message);
    }

    /** Records that the spare segment is ready. */
    void spareReady() {
        spareFailure = null;
    }

    private static Obstacle first(@Nullable Obstacle current, String message) {
        return current == null ? new Obstacle(message, Instant.now(), false) : current;
    }

    void writeStarted(long nanoTime) {
        writingSince = nanoTime;
    }

    void writeEnded() {
        writingSince = 0;
    }

    /** Returns the most severe current problem. */
    Optional<Obstacle> worst() {
        return Optional.ofNullable(failure)
                .or(this::stall)
                .or(() -> Optional.ofNullable(rejection))
                .or(() -> Optional.ofNullable(spareFailure));
    }

    private Optional<Obstacle> stall() {
        long since = writingSince;
        long nanos = System.nanoTime() - since;
        return since == 0 || nanos < STALL_NANOS
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        "a write to the journal's disk has stalled, and durable actors are waiting for it. Check"
                                + " that the disk, or the server that it is mounted from, still responds",
                        Instant.now().minusNanos(nanos),
                        false));
    }
}
