package dev.casty.runtime.storage.file.segment;

import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.disk.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A small file that records the position up to which the journal is durable. It is written after every sync but is not
 * synced itself. It survives a killed process; a power failure may leave an older mark, which is still correct, or an
 * invalid one.
 */
public final class SyncMark implements Closeable {
    public static final String NAME = "safe.mark";
    private static final int BYTES = Long.BYTES + 2 * Integer.BYTES;

    private final StorageFile file;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
    private final boolean wasMissing;

    /** The position that this process has last read or written, or null if a failed write has left that unknown. */
    private @Nullable Position expected;

    /** Opens the file and allocates its bytes right away, because the disk may be full later. */
    public SyncMark(Storage storage) throws IOException {
        file = storage.open(NAME);
        try {
            long size = file.size();
            wasMissing = size == 0;
            if (size < BYTES) {
                file.write(ByteBuffer.allocate((int) (BYTES - size)), size);
            }
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** A position in the journal. */
    public record Position(long segment, int offset) {
        public static final Position NONE = new Position(0, 0);
    }

    /** Returns whether the file didn't exist, or was empty, when it was opened. */
    public boolean wasMissing() {
        return wasMissing;
    }

    public Position read() throws IOException {
        var position = readFile();
        expected = position;
        return position;
    }

    /** Returns whether another process has written a valid position since this one last read or wrote the mark. */
    public boolean wasOverwritten() throws IOException {
        var found = readFile();
        return expected != null && !found.equals(expected) && !found.equals(Position.NONE);
    }

    private Position readFile() throws IOException {
        file.read(buffer.clear(), 0);
        if (buffer.hasRemaining() || buffer.getInt(Long.BYTES + Integer.BYTES) != crc()) {
            return Position.NONE;
        }
        return new Position(buffer.getLong(0), buffer.getInt(Long.BYTES));
    }

    public void write(long segment, int offset) throws IOException {
        buffer.clear().putLong(segment).putInt(offset).putInt(0);
        buffer.putInt(Long.BYTES + Integer.BYTES, crc());
        expected = null;
        file.write(buffer.flip(), 0);
        expected = new Position(segment, offset);
    }

    private int crc() {
        var crc = new CRC32C();
        crc.update(buffer.slice(0, Long.BYTES + Integer.BYTES));
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
