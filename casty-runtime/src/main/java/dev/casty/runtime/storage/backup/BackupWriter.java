package dev.casty.runtime.storage.backup;

import dev.casty.runtime.storage.backup.BackupManifest.JournalCopy;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the directory of a backup. It only ever creates new files, and deletes them again unless the backup is
 * committed. Not thread-safe.
 */
public final class BackupWriter implements Closeable {
    private final Path directory;
    private final String id;
    private final List<JournalCopyWriter> journals = new ArrayList<>();
    private int lastNumber;
    private boolean isCommitted;

    private BackupWriter(Path directory, String id) {
        this.directory = directory;
        this.id = id;
    }

    /** Creates a directory in an existing one. Only its owner may read it, because states may contain secrets. */
    public static BackupWriter create(Path parent, String id) throws IOException {
        var directory = parent.resolve(id);
        if (parent.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectory(directory);
        }
        return new BackupWriter(directory, id);
    }

    public Path directory() {
        return directory;
    }

    /** Starts the copy of a node's journal. */
    public JournalCopyWriter addJournal(String node) throws IOException {
        var folder = Files.createDirectory(directory.resolve(JournalCopy.folderOf(++lastNumber)));
        journals.add(new JournalCopyWriter(folder, lastNumber, node));
        return journals.getLast();
    }

    /** Deletes a copy that can't be finished. */
    public void discard(JournalCopyWriter journal) throws IOException {
        journals.remove(journal);
        journal.delete();
    }

    /** Returns the copies that have not been discarded. */
    public List<JournalCopyWriter> journals() {
        return List.copyOf(journals);
    }

    /** Completes the backup by writing its manifest, after everything else is durable. */
    public BackupManifest commit(boolean isCluster, List<String> missingNodes) throws IOException {
        var copies = new ArrayList<JournalCopy>();
        for (var each : journals) {
            copies.add(each.finish());
        }
        var manifest = new BackupManifest(id, isCluster, copies, missingNodes);
        new DiskStorage(directory).force();
        var file = directory.resolve(BackupManifest.FILE);
        Files.write(file, manifest.toBytes(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        new DiskStorage(directory).force();
        new DiskStorage(directory.resolve("..")).force();
        isCommitted = true;
        return manifest;
    }

    @Override
    public void close() throws IOException {
        if (!isCommitted) {
            Files.deleteIfExists(directory.resolve(BackupManifest.FILE));
            for (var each : journals()) {
                discard(each);
            }
            Files.delete(directory);
        }
    }
}
