package dev.casty.runtime.storage.file;

import dev.casty.journal.JournalFullException;
import dev.casty.runtime.storage.file.disk.DiskFullException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.disk.StorageFile;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preallocates the next segment in small steps between batches, because zeroing and syncing 16 MiB at once would stall
 * appends for about 30 ms. When the disk is full, the spare is also the space that compaction copies into.
 *
 * <p>The file gets a segment name only when it is used. A spare left by a crash therefore holds no records, and is
 * simply filled again.
 */
final class SpareSegment implements Closeable {
    static final String NAME = "next.spare";
    private static final int STEP_BYTES = 1 << 20;

    private final Storage storage;
    private final int size;
    private final FileJournalHealth health;
    private final ByteBuffer zeros;
    private @Nullable StorageFile file;
    private int filled;
    private boolean complete;
    /** Whether the last attempt to fill it failed. */
    private boolean full;

    private long fullSince;

    SpareSegment(Storage storage, int size, FileJournalHealth health) {
        this.storage = storage;
        this.size = size;
        this.health = health;
        zeros = ByteBuffer.allocateDirect(Math.min(size, STEP_BYTES));
    }

    /** Returns whether the whole file is allocated and synced. */
    boolean isComplete() {
        return complete;
    }

    /** Returns the size of the complete file. */
    int size() {
        return size;
    }

    /** Returns the number of bytes allocated so far. */
    int filled() {
        return filled;
    }

    /**
     * Allocates the next part of the file. The last step also writes the header.
     *
     * @param number the number that the segment will have
     * @throws JournalFullException if the disk is full or the file can't be opened; this may be retried
     * @throws IOException if writing or syncing fails for another reason; this must not be retried
     */
    void fill(long number) throws IOException {
        try {
            write(number).force();
        } catch (JournalFullException e) {
            reportFailure(number, String.valueOf(e.getMessage()));
            throw e;
        }
        full = false;
        complete = filled == size;
        if (complete) {
            health.spareReady();
        }
    }

    /** Allocates the rest of the file. */
    void complete(long number) throws IOException {
        while (!complete) {
            fill(number);
        }
    }

    private void reportFailure(long number, String message) {
        health.spareFailed(message);
        if (!full) {
            full = true;
            fullSince = number;
            Log.LOG.warn("{}", message);
        }
    }

    /** Returns whether the disk is believed to be full. */
    boolean isFull() {
        return full;
    }

    /** Returns the spare's segment number when the disk last became full, or 0 if it never did. */
    long fullSince() {
        return fullSince;
    }

    /** Allows another attempt, after a segment has been deleted. */
    void spaceFreed() {
        full = false;
    }

    /** Writes the next part without syncing it. Unlike a failed sync, a write to a full disk is safe to retry. */
    private StorageFile write(long number) throws IOException {
        var open = openOrReject(number);
        try {
            int count = Math.min(zeros.capacity(), size - filled);
            open.write(zeros.clear().limit(count), filled);
            if (filled + count == size) {
                open.write(Segment.header(number, Segment.FORMAT), 0);
            }
            filled += count;
            return open;
        } catch (DiskFullException e) {
            throw diskFull(number, e);
        }
    }

    private JournalFullException diskFull(long number, DiskFullException cause) {
        return new JournalFullException(
                "there is no space for another segment, " + storage.describe(Segment.name(number)) + " of " + size
                        + " bytes: " + cause.getMessage() + ". Free some disk space and retry",
                cause);
    }

    /** Opens the file. A failure, such as too many open files, is retryable because nothing was written. */
    private StorageFile openOrReject(long number) {
        try {
            return open();
        } catch (IOException e) {
            throw new JournalFullException(
                    "the next segment, " + storage.describe(Segment.name(number)) + ", can't be created: "
                            + e.getMessage() + ". Fix the cause and retry",
                    e);
        }
    }

    private StorageFile open() throws IOException {
        if (file == null) {
            file = storage.open(NAME);
            if (file.size() > size) {
                close();
                storage.delete(NAME);
                file = storage.open(NAME);
            }
        }
        return file;
    }

    /** Renames the completed spare into a segment. The next spare then starts empty. */
    Segment use(long number) throws IOException {
        storage.rename(NAME, Segment.name(number));
        storage.force();
        var segment = new Segment(storage, number, open(), size);
        file = null;
        filled = 0;
        complete = false;
        return segment;
    }

    @Override
    public void close() throws IOException {
        var open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(SpareSegment.class);
    }
}
