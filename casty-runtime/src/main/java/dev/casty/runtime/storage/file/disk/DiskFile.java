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
 * {@link java.nio.channels.FileChannel} for all its users, so this class uses an asynchronous channel that does its I/O
 * on the calling thread.
 */
record DiskFile(Path path, AsynchronousFileChannel channel) implements StorageFile {
    static DiskFile open(Path path, OpenOption... options) throws IOException {
        return new DiskFile(path, AsynchronousFileChannel.open(path, Set.of(options), new DirectExecutorService()));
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

    /** Never blocks, because the operation has already completed on this thread. */
    private static int result(Future<Integer> done) throws IOException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            throw new AssertionError("the I/O should have completed on the calling thread", e);
        }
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
