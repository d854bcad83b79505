package dev.casty.runtime.journal;

import dev.casty.journal.Obstacle;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the problems that keep the file journal from accepting writes, for health checks. Updated by the writing
 * thread; readable by any.
 */
final class Obstacles {
    /** A write that takes longer than this is reported as stalled, even if it succeeds later. */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private volatile @Nullable Obstacle failure;
    private volatile @Nullable Obstacle refusal;
    private volatile @Nullable Obstacle lackOfRoom;
    /** The {@link System#nanoTime} at which the current write started, or 0 if none is in progress. */
    private volatile long writingSince;

    /** Records that the journal has failed permanently. */
    void failed(String text) {
        failure = new Obstacle(text, Instant.now(), true);
    }

    /** Records that a batch was rejected because the disk is full. */
    void refused(String text) {
        refusal = first(refusal, text);
    }

    /** Records that a batch was synced. */
    void written() {
        if (refusal != null) {
            refusal = null;
        }
    }

    /** Records that the spare segment can't be allocated. */
    void lacksRoom(String text) {
        lackOfRoom = first(lackOfRoom, text);
    }

    /** Records that the spare segment is ready. */
    void hasRoom() {
        lackOfRoom = null;
    }

    private static Obstacle first(@Nullable Obstacle known, String text) {
        return known == null ? new Obstacle(text, Instant.now(), false) : known;
    }

    void beginsToWrite(long nanoTime) {
        writingSince = nanoTime;
    }

    void hasWritten() {
        writingSince = 0;
    }

    /** Returns the most severe current problem. */
    Optional<Obstacle> worst() {
        return Stream.of(
                        Optional.ofNullable(failure),
                        stuck(),
                        Optional.ofNullable(refusal),
                        Optional.ofNullable(lackOfRoom))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Obstacle> stuck() {
        long since = writingSince;
        long nanos = System.nanoTime() - since;
        return since == 0 || nanos < STUCK_NANOS
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        "a write to the journal's disk has stalled, and durable actors are waiting for it. Check"
                                + " that the disk, or the server that it is mounted from, still responds",
                        Instant.now().minusNanos(nanos),
                        false));
    }
}
