package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores a journal's files in a directory on disk. The directory and its parents are created when it is locked. */
public final class DiskStorage implements Storage {
    private final Path directory;
    private @Nullable DirectorySyncer directorySyncer;
    private @Nullable LockFile lock;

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
        var options = Set.of(StandardOpenOption.READ);
        try (var opened = AsynchronousFileChannel.open(directory, options, new DirectExecutorService())) {
            opened.force(false);
        }
    }

    @Override
    public Closeable lock(String name) throws IOException {
        // The two exceptions caught below have only a file name as their message.
        try {
            Files.createDirectories(directory);
            var locked = LockFile.lock(directory, name, false);
            if (locked != null) {
                lock = locked;
                force();
                return locked;
            }
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    directory + " is a file, but a journal needs a directory of its own. Choose another path", e);
        } catch (AccessDeniedException e) {
            throw denied(e);
        }
        throw locked(name);
    }

    /** Like {@link #lock}, but also works without write access, as on a read-only mount. */
    public Closeable lockForReading(String name) throws IOException {
        var file = directory.resolve(name);
        boolean exists = Files.exists(file);
        if (!Files.isDirectory(directory) || Files.isWritable(exists ? file : directory)) {
            return lock(name);
        } else if (!exists) {
            return () -> {}; // a system that has the journal open would have created the file
        }
        var locked = LockFile.lock(directory, name, true);
        if (locked == null) {
            throw locked(name);
        }
        return locked;
    }

    private IOException locked(String name) {
        return new IOException(describe(name)
                + " is locked by another process, or by another actor system in this process. A journal can have"
                + " only one writer: stop the other system first, or give each its own directory");
    }

    @Override
    public boolean isExposed() {
        return true;
    }

    @Override
    public void renewLock() throws FilesChangedException {
        if (lock != null) {
            lock.renew();
        }
    }

    @Override
    public double usableBytes() {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException _) {
            return Double.NaN;
        }
    }

    @Override
    public String describe(String name) {
        return directory.resolve(name).toString();
    }
}
