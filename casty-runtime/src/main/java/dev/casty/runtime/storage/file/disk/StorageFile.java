package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file in a {@link Storage}, with positional reads and writes. */
public interface StorageFile extends Closeable {
    /**
     * Writes the buffer's remaining bytes at the given position.
     *
     * @throws DiskFullException if the disk is full, which can happen even when overwriting, because not all file
     *     systems write in place
     */
    void write(ByteBuffer bytes, long position) throws IOException;

    /** Reads from the given position until the buffer is full or the file ends. */
    void read(ByteBuffer bytes, long position) throws IOException;

    long size() throws IOException;

    /** Checks that the directory still has this file under the given name. */
    default void verifyPresent(String name) throws FilesChangedException {}

    /** Makes all writes so far durable. */
    void force() throws IOException;
}
