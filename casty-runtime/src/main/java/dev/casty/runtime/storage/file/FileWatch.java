package dev.casty.runtime.storage.file;

import dev.casty.runtime.storage.file.disk.FilesChangedException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;

/**
 * Detects that another program has removed, replaced or written the files of an open journal. Writes to an unlinked
 * file still succeed, so they would be acknowledged and then be missing after a restart. Not thread-safe.
 */
final class FileWatch {
    /** An idle journal is checked this often, for its health and to renew its lock. */
    static final long IDLE_INTERVAL_NANOS = 250_000_000;

    /** A check takes a few system calls, which would be noticeable in each batch on a disk without latency. */
    private static final long BUSY_INTERVAL_NANOS = 1_000_000;

    private final Storage storage;
    private final SyncMark mark;
    private final Deque<Segment> segments;

    /** Each check covers the last segment and one of these, so that its cost doesn't grow with the journal. */
    private final Queue<Segment> unchecked = new ArrayDeque<>();

    private long lastCheckNanos = System.nanoTime();

    FileWatch(Storage storage, SyncMark mark, Deque<Segment> segments) {
        this.storage = storage;
        this.mark = mark;
        this.segments = segments;
    }

    /** Returns whether a check is due although nothing is being written. */
    boolean isDue() {
        return isOlderThan(IDLE_INTERVAL_NANOS);
    }

    private boolean isOlderThan(long nanos) {
        return storage.isExposed() && System.nanoTime() - lastCheckNanos >= nanos;
    }

    /** Checks the files, unless that has just been done. Must precede each change to them. */
    void check() throws IOException {
        if (!isOlderThan(BUSY_INTERVAL_NANOS)) {
            return;
        }
        storage.renewLock();
        if (mark.wasOverwritten()) {
            throw new FilesChangedException(
                    "another process has written to " + storage.describe("") + " while the journal was open");
        }
        if (!segments.isEmpty()) {
            segments.getLast().verifyPresent();
            checkNextSegment();
        }
        lastCheckNanos = System.nanoTime();
    }

    private void checkNextSegment() throws FilesChangedException {
        if (unchecked.isEmpty()) {
            unchecked.addAll(segments);
        }
        var next = unchecked.remove();
        boolean isCompacted = next.number() < segments.getFirst().number();
        if (!isCompacted && next.number() != segments.getLast().number()) {
            next.verifyPresent();
        }
    }
}
