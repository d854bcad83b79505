package dev.casty.journal;

import dev.casty.runtime.storage.file.FileLog;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A journal that stores its entries in a local directory, as a write-ahead log. Only one process at a time can open it.
 * Instances are immutable.
 *
 * <p>The entries of all actors are appended to segment files and synced together. Compaction removes superseded
 * entries, and the directory needs about twice the size of the live data, plus two segments.
 *
 * <p><b>After a crash</b>, a torn write at the end of the last segment is truncated, which loses no acknowledged entry.
 * Any other corruption is not repaired: the journal refuses to open, and names the file and offset.
 *
 * <p><b>If the disk is full</b>, writes are rejected with a {@link JournalFullException} until there is space for
 * another segment. <b>If a write fails</b> for any other reason, the journal acknowledges no further entries until it
 * is reopened.
 *
 * @since 0.1.0
 */
public final class FileJournal implements Journal {
    /** The default and maximum segment size in bytes (16 MiB). */
    public static final int MAX_SEGMENT_BYTES = 16 << 20;

    /** The minimum segment size in bytes. */
    public static final int MIN_SEGMENT_BYTES = 4096;

    private final Path directory;
    private final int segmentBytes;

    private FileJournal(Path directory, int segmentBytes) {
        this.directory = directory;
        this.segmentBytes = segmentBytes;
    }

    /**
     * Returns a journal for this directory, which is created when the journal is first opened. Use an absolute path in
     * production: with a relative path, a process that starts in another working directory creates a new, empty
     * journal.
     */
    public static FileJournal at(Path directory) {
        return new FileJournal(Objects.requireNonNull(directory, "directory"), MAX_SEGMENT_BYTES);
    }

    /**
     * Returns a copy with this segment size; 16 MiB by default. Smaller segments have to be created and synced more
     * often, and larger ones preallocate more disk space. An actor's state may be larger than a segment.
     *
     * @param bytes the size in bytes, from {@value #MIN_SEGMENT_BYTES} to {@value #MAX_SEGMENT_BYTES}
     * @throws IllegalArgumentException if the size is out of range
     */
    public FileJournal segmentBytes(int bytes) {
        if (bytes < MIN_SEGMENT_BYTES || bytes > MAX_SEGMENT_BYTES) {
            throw new IllegalArgumentException("segmentBytes must be between " + MIN_SEGMENT_BYTES + " and "
                    + MAX_SEGMENT_BYTES + ", but was " + bytes);
        }
        return new FileJournal(directory, bytes);
    }

    @Override
    public OpenJournal open() {
        return FileLog.open(new DiskStorage(directory), segmentBytes);
    }

    @Override
    public String toString() {
        return "FileJournal(" + directory + ")";
    }
}
