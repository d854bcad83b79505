package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores a journal's files in a directory on disk. The directory and its parents are created when it is locked. */
public final class DiskStorage implements Storage {
    private final Path directory;
    private @Nullable DirectorySyncer directorySyncer;

    public DiskStorage(Path directory) {
        this.directory = directory;
    }

    @Override
    public List<String> list() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public StorageFile open(String name) throws IOException {
        try {
            return DiskFile.open(
                    directory.resolve(name),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        } catch (AccessDeniedException e) {
            throw denied(e);
        } catch (IOException e) {
            throw DiskFullException.wrapIfDiskFull(e, directory, 1);
        }
    }

    private static IOException denied(AccessDeniedException e) {
        return new IOException(
                "this process may not write " + e.getFile()
                        + ". Give its user write access to the directory and its files",
                e);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void force() throws IOException {
        var syncer = directorySyncer;
        if (syncer == null) {
            directorySyncer = DirectorySyncer.probe(this::forceDirectory, directory.toString());
        } else {
            syncer.run();
        }
    }

    private void forceDirectory() throws IOException {
        try (var opened = DiskFile.open(directory, StandardOpenOption.READ)) {
            opened.force();
        }
    }

    @Override
    public Closeable lock(String name) throws IOException {
        // The two exceptions caught below have only a file name as their message.
        try {
            Files.createDirectories(directory);
            var locked = LockFile.lock(directory, name);
            if (locked != null) {
                force();
                return locked;
            }
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    directory + " is a file, but a journal needs a directory of its own. Choose another path", e);
        } catch (AccessDeniedException e) {
            throw denied(e);
        }
        throw new IOException(describe(name)
                + " is locked by another process, or by another actor system in this process. A journal can have"
                + " only one writer: stop the other system first, or give each its own directory");
    }

    @Override
    public double usableBytes() {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    @Override
    public String describe(String name) {
        return directory.resolve(name).toString();
    }
}
