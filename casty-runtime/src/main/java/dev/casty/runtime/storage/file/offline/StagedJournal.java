package dev.casty.runtime.storage.file.offline;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Set;

/**
 * Builds a new file journal in a staging subdirectory, and moves it into place only when it is complete. An interrupted
 * attempt must start over.
 */
public final class StagedJournal implements Closeable {
    private static final String STAGING = "unfinished";
    /** Names that don't make a directory non-empty: the lock, the staging directory, and a mount point's own. */
    private static final Set<String> IGNORED_NAMES = Set.of("lock", STAGING, "lost+found");

    private final Path directory;
    private final Path staging;
    private final Closeable lock;
    private final OpenJournal journal;

    private StagedJournal(Path directory, Closeable lock, OpenJournal journal) {
        this.directory = directory;
        this.lock = lock;
        this.journal = journal;
        staging = directory.resolve(STAGING);
    }

    /** Returns the name of a file that makes the directory non-empty, or an empty string if there is none. */
    public static String firstExistingFile(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return "";
        }
        var names = new DiskStorage(directory).list();
        return names.stream()
                .filter(each -> !IGNORED_NAMES.contains(each))
                .findFirst()
                .orElse("");
    }

    /**
     * Locks the directory, deletes the remains of an earlier attempt, and opens the staged journal.
     *
     * @throws JournalException if the directory is locked or not empty
     */
    public static StagedJournal create(Path directory) throws IOException {
        var lock = new DiskStorage(directory).lock("lock");
        try {
            var existing = firstExistingFile(directory);
            if (!existing.isEmpty()) {
                throw new JournalException(directory + " is not empty: it contains " + existing);
            }
            delete(directory.resolve(STAGING));
            return new StagedJournal(
                    directory, lock, FileJournal.at(directory.resolve(STAGING)).open());
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static void delete(Path subdirectory) throws IOException {
        if (Files.isDirectory(subdirectory)) {
            for (var each : new DiskStorage(subdirectory).list()) {
                Files.delete(subdirectory.resolve(each));
            }
            Files.delete(subdirectory);
        }
    }

    /** Returns the staged journal, for appending entries. */
    public OpenJournal journal() {
        return journal;
    }

    /** Closes the staged journal and opens it again for reading. */
    public StoredStates readBack() {
        journal.close();
        return FileJournalStates.open(staging);
    }

    /** Moves the files into place. The first segment goes last, because recovery rejects a journal that lacks it. */
    public void commit() throws IOException {
        journal.close();
        var segments = new DiskStorage(staging)
                .list().stream()
                        .filter(Segment::isSegment)
                        .sorted(Comparator.reverseOrder())
                        .toList();
        move(SyncMark.NAME);
        for (var each : segments) {
            move(each);
        }
        new DiskStorage(directory).force();
        close();
    }

    private void move(String name) throws IOException {
        Files.move(staging.resolve(name), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes any files that are still staged, and releases the lock. */
    @Override
    public void close() throws IOException {
        journal.close();
        delete(staging);
        lock.close();
    }
}
