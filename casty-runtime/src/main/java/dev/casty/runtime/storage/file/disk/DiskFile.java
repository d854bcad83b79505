package dev.casty.runtime.storage.file.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * A file on disk that stays open when a thread is interrupted. An interrupt closes a
 * {@link java.nio.channels.FileChannel} for all its users, so this class uses an asynchronous channel. That does its I/O
 * on the calling thread, except on Windows.
 */
record DiskFile(Path path, AsynchronousFileChannel channel, FileIdentity identity) implements StorageFile {
    static DiskFile open(Path path, OpenOption... options) throws IOException {
        var channel = AsynchronousFileChannel.open(path, Set.of(options), new DirectExecutorService());
        try {
            return new DiskFile(path, channel, FileIdentity.inDirectory(path));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
        long offset = position;
        try {
            while (bytes.hasRemaining()) {
                offset += result(channel.write(bytes, offset));
            }
        } catch (IOException e) {
            throw DiskFullException.wrapIfDiskFull(e, path, bytes.remaining());
        }
    }

    @Override
    public void read(ByteBuffer bytes, long position) throws IOException {
        long offset = position;
        while (bytes.hasRemaining()) {
            int count = result(channel.read(bytes, offset));
            if (count < 0) {
                return;
            }
            offset += count;
        }
    }

    /** Waits uninterruptibly, because the operation continues anyway, and its outcome must be known. */
    private static int result(Future<Integer> operation) throws IOException {
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return operation.get();
                } catch (InterruptedException _) {
                    wasInterrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void verifyPresent(String name) throws FilesChangedException {
        identity.renamedTo(name).verify();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
