package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lock on a file, which excludes both other processes and other users in this process.
 *
 * <p>POSIX releases a lock as soon as the process closes any descriptor of the file. This class therefore doesn't open
 * a file that it has locked, and doesn't close one that a copy of Casty in another class loader has locked. Other code
 * in the process may close one, so the holder {@linkplain #renew renews} its lock regularly. The lock has two regions,
 * and the first keeps competitors out while the second is being renewed.
 */
final class LockFile implements Closeable {
    /** A monitor that all class loaders share. It guards the collections below. */
    private static final Object JVM_MONITOR = FileLock.class;

    /** The directories in which this class holds a lock. The file is no key, because it may have been deleted. */
    private static final Set<Object> LOCKED_HERE = new HashSet<>();

    /**
     * The channels that must stay open because another class loader holds the lock, by directory. They are
     * asynchronous, because the garbage collector would close a {@code FileChannel} when this class is unloaded.
     */
    private static final Map<Object, AsynchronousFileChannel> KEPT_OPEN = new HashMap<>();

    private final FileIdentity directory;
    private final AsynchronousFileChannel channel;
    private FileLock renewable;

    private LockFile(FileIdentity directory, AsynchronousFileChannel channel, FileLock renewable) {
        this.directory = directory;
        this.channel = channel;
        this.renewable = renewable;
    }

    /**
     * Returns null if the lock is already held.
     *
     * @param isShared whether to exclude only writers, which needs an existing file but no write access
     */
    static @Nullable LockFile lock(Path directory, String name, boolean isShared) throws IOException {
        synchronized (JVM_MONITOR) {
            var identity = FileIdentity.of(directory);
            if (LOCKED_HERE.contains(identity.id()) || isStillHeldByOtherLoader(identity)) {
                return null;
            }
            var channel = open(directory.resolve(name), isShared);
            try {
                var renewable = channel.tryLock(0, 1, isShared) == null ? null : tryLockRest(channel, isShared);
                if (renewable != null) {
                    LOCKED_HERE.add(identity.id());
                    return new LockFile(identity, channel, renewable);
                }
            } catch (OverlappingFileLockException _) {
                KEPT_OPEN.put(identity.id(), channel);
                return null;
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            channel.close();
            return null;
        }
    }

    private static AsynchronousFileChannel open(Path file, boolean isShared) throws IOException {
        var options = isShared
                ? Set.of(StandardOpenOption.READ)
                : Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        return AsynchronousFileChannel.open(file, options, new DirectExecutorService());
    }

    private static @Nullable FileLock tryLockRest(AsynchronousFileChannel channel, boolean isShared)
            throws IOException {
        return channel.tryLock(1, Long.MAX_VALUE - 1, isShared);
    }

    /** Probes with the channel of an earlier attempt, so that retries don't use up descriptors. */
    private static boolean isStillHeldByOtherLoader(FileIdentity directory) throws IOException {
        var kept = KEPT_OPEN.get(directory.id());
        if (kept == null) {
            return false;
        }
        try {
            kept.tryLock(0, 1, true);
        } catch (OverlappingFileLockException _) {
            return true;
        }
        KEPT_OPEN.remove(directory.id());
        kept.close();
        return false;
    }

    /**
     * Takes the lock again, in case it was released by accident.
     *
     * @throws FilesChangedException if the directory is gone, or another process has locked it in the meantime
     */
    void renew() throws FilesChangedException {
        directory.verify();
        FileLock renewed;
        try {
            renewable.release();
            renewed = tryLockRest(channel, renewable.isShared());
        } catch (IOException inconclusive) {
            return; // the first region is still held, and the next renewal tries again
        }
        if (renewed == null) {
            throw new FilesChangedException("another process has locked " + directory.path()
                    + ", because other code in this process had released the lock by closing the lock file");
        }
        renewable = renewed;
    }

    @Override
    public void close() throws IOException {
        synchronized (JVM_MONITOR) {
            if (channel.isOpen()) {
                LOCKED_HERE.remove(directory.id());
                channel.close();
            }
        }
    }
}
