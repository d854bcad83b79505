package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on a file, which excludes both other processes and other users in this process. */
record LockFile(FileChannel channel, Object identity) implements Closeable {
    /**
     * The directories in which this JVM holds a lock, identified independently of their paths. POSIX releases a lock as
     * soon as the process closes any descriptor of the file, so a locked file must not be opened again. The key is the
     * directory because the file may have been deleted in the meantime.
     */
    private static final Set<Object> LOCKED_HERE = new HashSet<>();

    /** Returns null if the lock is already held. */
    static @Nullable LockFile lock(Path directory, String name) throws IOException {
        synchronized (LOCKED_HERE) {
            var identity = identityOf(directory);
            if (LOCKED_HERE.contains(identity)) {
                return null;
            }
            var channel =
                    FileChannel.open(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    LOCKED_HERE.add(identity);
                    return new LockFile(channel, identity);
                }
            } catch (OverlappingFileLockException e) {
                // Held by a copy of Casty in another class loader.
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            channel.close();
            return null;
        }
    }

    private static Object identityOf(Path path) throws IOException {
        var key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        return key == null ? path.toRealPath() : key;
    }

    @Override
    public void close() throws IOException {
        synchronized (LOCKED_HERE) {
            if (channel.isOpen()) {
                LOCKED_HERE.remove(identity);
                channel.close();
            }
        }
    }
}
