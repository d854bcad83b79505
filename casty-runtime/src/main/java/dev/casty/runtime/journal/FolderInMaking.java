package dev.casty.runtime.journal;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.DiskStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Builds a new file journal in a staging subdirectory, and moves it into place only when it is complete. An interrupted
 * attempt must start over.
 */
public final class FolderInMaking implements Closeable {
    private static final String UNFINISHED = "unfinished";
    /** Names that don't make a directory non-empty: the lock, the staging directory, and a mount point's own. */
    private static final Set<String> NOTHING = Set.of("lock", UNFINISHED, "lost+found");

    private final Path directory;
    private final Path unfinished;
    private final Closeable lock;
    private final OpenJournal journal;

    private FolderInMaking(Path directory, Closeable lock, OpenJournal journal) {
        this.directory = directory;
        this.lock = lock;
        this.journal = journal;
        unfinished = directory.resolve(UNFINISHED);
    }

    /** Returns the name of a file that makes the directory non-empty, or an empty string if there is none. */
    public static String obstacle(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return "";
        }
        try (var files = Files.list(directory)) {
            return files.map(each -> each.getFileName().toString())
                    .filter(each -> !NOTHING.contains(each))
                    .sorted()
                    .findFirst()
                    .orElse("");
        }
    }

    /**
     * Locks the directory, deletes the remains of an earlier attempt, and opens the staged journal.
     *
     * @throws JournalException if the directory is locked or not empty
     */
    public static FolderInMaking begin(Path directory) throws IOException {
        var lock = new DiskStorage(directory).lock("lock");
        try {
            var obstacle = obstacle(directory);
            if (!obstacle.isEmpty()) {
                throw new JournalException(directory + " is not empty: it contains " + obstacle);
            }
            delete(directory.resolve(UNFINISHED));
            return new FolderInMaking(
                    directory,
                    lock,
                    FileJournal.at(directory.resolve(UNFINISHED)).open());
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static void delete(Path below) throws IOException {
        if (Files.isDirectory(below)) {
            for (var each : files(below)) {
                Files.delete(each);
            }
            Files.delete(below);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Returns the staged journal, for appending entries. */
    public OpenJournal journal() {
        return journal;
    }

    /** Closes the staged journal and opens it again for reading. */
    public StoredStates written() {
        journal.close();
        return FolderStates.open(unfinished);
    }

    /** Moves the files into place. The first segment goes last, because recovery rejects a journal that lacks it. */
    public void finish() throws IOException {
        journal.close();
        var segments = files(unfinished).stream()
                .filter(each -> Segment.isSegment(each.getFileName().toString()))
                .sorted(Comparator.reverseOrder())
                .toList();
        move(unfinished.resolve(SyncedMark.NAME));
        for (var each : segments) {
            move(each);
        }
        new DiskStorage(directory).force();
        close();
    }

    private void move(Path file) throws IOException {
        Files.move(file, directory.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes any files that are still staged, and releases the lock. */
    @Override
    public void close() throws IOException {
        journal.close();
        delete(unfinished);
        lock.close();
    }
}
