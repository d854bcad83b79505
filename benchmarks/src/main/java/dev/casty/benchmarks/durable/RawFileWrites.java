package dev.casty.benchmarks.durable;

import dev.casty.journal.FileJournal;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The baseline for durable writes: writes records sequentially to a file, with one sync per batch. */
final class RawFileWrites extends WriteScenario {
    /** The journal size of one {@link CastyWrites} change, give or take the digits of a number. */
    static final int RECORD_BYTES = 92;

    /** About one segment's worth, rounded so that no batch straddles the end of the file. */
    private static final int SEGMENT_RECORDS =
            FileJournal.MAX_SEGMENT_BYTES / RECORD_BYTES / DurableSubject.IN_FLIGHT * DurableSubject.IN_FLIGHT;

    private final Path path;
    private final int batchSize;
    /** The number of records after which writing wraps around to the start of the file. */
    private final long records;

    private final FileChannel file;
    private final ByteBuffer buffer;
    private long next;

    private RawFileWrites(Path path, int batchSize, long records) throws IOException {
        this.path = path;
        this.batchSize = batchSize;
        this.records = records;
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        buffer = ByteBuffer.allocateDirect(batchSize * RECORD_BYTES);
    }

    /** Overwrites a new file that is preallocated with zeros, and syncs after every {@code batchSize} records. */
    static RawFileWrites overwriting(Path folder, int batchSize) throws IOException {
        var changes = new RawFileWrites(folder.resolve("overwritten"), batchSize, SEGMENT_RECORDS);
        changes.write(ByteBuffer.allocateDirect(SEGMENT_RECORDS * RECORD_BYTES), 0);
        changes.file.force(true);
        return changes;
    }

    /** Appends to a new file and syncs every {@code batchSize} records. Each sync also writes the new length. */
    static RawFileWrites appending(Path folder, int batchSize) throws IOException {
        return new RawFileWrites(folder.resolve("appended"), batchSize, Long.MAX_VALUE);
    }

    @Override
    void performWrites(long size) throws IOException {
        for (long end = next + size; next < end; next += batchSize) {
            buffer.clear();
            for (int i = 0; i < batchSize; i++) {
                buffer.putLong(i * RECORD_BYTES, next + i + 1);
            }
            write(buffer, position(next));
            file.force(false);
        }
    }

    private long position(long record) {
        return record % records * RECORD_BYTES;
    }

    private void write(ByteBuffer bytes, long position) throws IOException {
        for (long at = position; bytes.hasRemaining(); ) {
            at += file.write(bytes, at);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of the last record, provided that all records that were not overwritten are present. */
    @Override
    long countRecovered() throws IOException {
        try (var reopened = FileChannel.open(path, StandardOpenOption.READ)) {
            for (long first = Math.max(0, next - records); first < next; first += batchSize) {
                read(reopened, position(first));
                for (int i = 0; i < batchSize; i++) {
                    if (buffer.getLong(i * RECORD_BYTES) != first + i + 1) {
                        return first + i;
                    }
                }
            }
        }
        return next;
    }

    private void read(FileChannel from, long position) throws IOException {
        buffer.clear();
        while (buffer.hasRemaining()) {
            if (from.read(buffer, position + buffer.position()) < 0) {
                throw new EOFException(path + " ends within a group of records");
            }
        }
    }
}
