package dev.casty.runtime.storage.file;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.disk.DiskFullException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.index.IndexedKey;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends records to the last segment of the log, in batches. Not thread-safe.
 *
 * <p>A batch never spans segments. It is written, synced and recorded in the sync mark before its receipts are
 * completed. If the disk is full, the batch is rolled back and the next batch overwrites it. After any other
 * {@link IOException} the contents of the disk are unknown, so nothing more may be written.
 */
final class ActiveSegment {
    private static final int BATCH_BYTES = 1 << 20;
    /** The bytes that a segment needs in addition to its largest record. */
    static final int OVERHEAD_BYTES = Segment.HEADER_BYTES + RecordFormat.CONTROL_BYTES + RecordFormat.DROP_BYTES;

    private final Storage storage;
    private final SyncMark mark;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final SpareSegment spare;
    private final FileJournalHealth health;
    private final FileJournalMetrics metrics;
    private final FileWatch watch;
    private final ByteBuffer buffer;
    private List<Staged> staged = new ArrayList<>();

    private boolean sealed;
    private boolean isAtomic;
    /** The segment offset of the buffered batch. */
    private int batchOffset;

    private int lastCrc;
    /** The CRC of the last record before the batch. */
    private int crcBefore;
    /** The offset up to which a rolled-back batch may have left bytes. */
    private int dirtyEnd;
    /** Whether the last batch was rejected because the disk was full. */
    private boolean isRejecting;

    private int rejectedBytes;

    private long written;

    /** A buffered record. Copies, and pieces that don't complete their entry, have no receipt. */
    private record Staged(
            IndexedKey indexed,
            RecordPosition position,
            @Nullable Receipt receipt,
            long wakeMillis) {}

    /** The wake time of a record that leaves its actor's wake time unchanged. */
    private static final long WAKE_TIME_UNCHANGED = Long.MIN_VALUE;

    ActiveSegment(
            Storage storage, SpareSegment spare, SyncMark mark, JournalRecovery recovery, FileJournalHealth health) {
        this.storage = storage;
        this.spare = spare;
        this.mark = mark;
        this.health = health;
        index = recovery.index;
        segments = recovery.segments;
        watch = new FileWatch(storage, mark, segments);
        metrics = new FileJournalMetrics(storage, spare.size());
        metrics.segments(segments.size());
        sealed = recovery.sealed;
        batchOffset = recovery.offset;
        lastCrc = recovery.lastCrc;
        crcBefore = lastCrc;
        int bufferBytes = Math.min(BATCH_BYTES, spare.size());
        buffer = ByteBuffer.allocateDirect(Math.max(index.longestRecord(bufferBytes), bufferBytes));
    }

    FileWatch watch() {
        return watch;
    }

    FileJournalMetrics metrics() {
        return metrics;
    }

    /** Returns the largest record size such that a segment holds {@code minRecords} and no record exceeds a batch. */
    static int maxRecordBytes(int segmentBytes, int minRecords) {
        return (segmentBytes - OVERHEAD_BYTES) / Math.max(minRecords, Math.ceilDiv(segmentBytes, BATCH_BYTES));
    }

    // ---- Building a batch. Callers reserve space for each record first.

    /** Adds a record that holds a complete entry to the batch. */
    void putEntry(
            IndexedKey indexed, Entry.Kind kind, long number, byte[] key, byte[] payload, @Nullable Receipt receipt) {
        int start = buffer.position();
        RecordFormat.putEntry(buffer, kind, number, key, payload);
        stage(indexed, start, receipt, WakeTime.of(payload));
    }

    /** Adds a record that holds the next piece of a large entry to the batch. */
    void putPiece(
            IndexedKey indexed, LogWriter.Append append, long number, int piece, ByteBuffer remaining, int length) {
        int start = buffer.position();
        RecordFormat.putPiece(buffer, append.kind(), number, append.keyBytes(), piece, remaining, length);
        if (remaining.hasRemaining()) {
            stage(indexed, start, null, WAKE_TIME_UNCHANGED);
        } else {
            stage(indexed, start, append.receipt(), WakeTime.of(append.payload()));
        }
    }

    /** Reserves space for a copy of an existing record and adds the copy to the batch. */
    void copy(IndexedKey indexed, ByteBuffer body) throws IOException {
        reserve(RecordFormat.HEADER_BYTES + body.remaining());
        int start = buffer.position();
        RecordFormat.putCopy(buffer, body);
        stage(indexed, start, null, WAKE_TIME_UNCHANGED);
    }

    /** Completes the header of the record at buffer position {@code start}, and stages the record. */
    private void stage(IndexedKey indexed, int start, @Nullable Receipt receipt, long wakeMillis) {
        long segment = segments.getLast().number();
        int offset = batchOffset + start;
        lastCrc = RecordFormat.putHeader(buffer, start, segment, offset, lastCrc, batchOffset);
        int body = start + RecordFormat.HEADER_BYTES;
        var position = RecordPosition.of(segment, offset, buffer.slice(body, buffer.position() - body));
        staged.add(new Staged(indexed, position, receipt, wakeMillis));
    }

    /** Durably records that all segments up to {@code segment} are obsolete, because their live records were copied. */
    void writeDrop(long segment) throws IOException {
        if (freeBytes() < RecordFormat.DROP_BYTES) {
            roll();
        }
        RecordFormat.putDrop(buffer, segment);
        lastCrc = RecordFormat.putHeader(buffer, 0, segments.getLast().number(), batchOffset, lastCrc, batchOffset);
        writeBatch();
    }

    /** Makes a crash keep all records of the batch or none, at the price of a second sync. */
    void makeAtomic() {
        isAtomic = true;
    }

    /** Returns the most that one batch can hold. */
    int maxBatchBytes() {
        return Math.min(buffer.capacity(), spare.size() - OVERHEAD_BYTES);
    }

    boolean isEmpty() {
        return buffer.position() == 0;
    }

    /** Returns the free bytes in the segment, excluding those reserved for its seal record. */
    int freeBytes() {
        return sealed ? 0 : segments.getLast().size() - RecordFormat.CONTROL_BYTES - batchOffset - buffer.position();
    }

    /** Ensures that a record of this size fits, starting a new batch or segment if necessary. */
    void reserve(int bytes) throws IOException {
        if (freeBytes() < bytes + RecordFormat.DROP_BYTES) {
            roll();
        }
        if (buffer.remaining() < bytes) {
            writeBatch();
        }
    }

    /** Writes and syncs the batch, and completes its receipts. */
    void writeBatch() throws IOException {
        if (buffer.position() == 0) {
            return;
        }
        watch.check();
        var segment = segments.getLast();
        int bytes = buffer.position();
        var event = metrics.beginWrite();
        long startNanos = System.nanoTime();
        try {
            buffer.flip();
            if (isAtomic) {
                writeLengthLast(segment, bytes);
            } else {
                segment.write(buffer, batchOffset);
                zeroRemains(segment, batchOffset + bytes);
            }
        } catch (DiskFullException e) {
            throw rollBack(segment, bytes, e);
        }
        segment.force();
        metrics.segments(segments.size());
        metrics.written(event, bytes, System.nanoTime() - startNanos);
        batchOffset += bytes;
        written += bytes;
        crcBefore = lastCrc;
        isRejecting = false;
        health.batchSynced();
        updateMark(segment);
        buffer.clear();
        staged.forEach(this::index);
        unstage().forEach(each -> ReceiptNotifier.complete(each.receipt(), null));
    }

    /** Until the first record has its length, recovery sees the whole batch as a torn tail. */
    private void writeLengthLast(Segment segment, int bytes) throws IOException {
        isAtomic = false;
        int length = buffer.getInt(0);
        segment.write(buffer.putInt(0, 0), batchOffset);
        zeroRemains(segment, batchOffset + bytes);
        segment.force();
        segment.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, length), batchOffset);
    }

    private void index(Staged each) {
        index.put(each.indexed(), each.position());
        if (each.wakeMillis() != WAKE_TIME_UNCHANGED) {
            index.setWakeTime(each.indexed(), each.wakeMillis());
        }
    }

    /** Updates the sync mark. A full disk is harmless here, because an older mark is still correct. */
    private void updateMark(Segment segment) throws IOException {
        try {
            mark.write(segment.number(), batchOffset);
        } catch (DiskFullException e) {
            Log.LOG.debug("Could not update the sync mark because the disk is full", e);
        }
    }

    /**
     * Zeroes the remains of a rolled-back batch. They would be valid records if the batch that replaces them starts
     * with the same records.
     */
    private void zeroRemains(Segment segment, int from) throws IOException {
        if (dirtyEnd > from) {
            segment.write(ByteBuffer.allocate(dirtyEnd - from), from);
        }
        dirtyEnd = 0;
    }

    /**
     * Rolls back a batch for which the disk had no space. This can happen even in a preallocated segment, because
     * copy-on-write file systems never write in place. The next batch overwrites it.
     */
    private JournalFullException rollBack(Segment segment, int bytes, DiskFullException cause) {
        dirtyEnd = Math.max(dirtyEnd, batchOffset + bytes);
        buffer.clear();
        lastCrc = crcBefore;
        try {
            zeroRemains(segment, batchOffset);
        } catch (IOException _) {
            // The next batch zeroes the remains.
            dirtyEnd = Math.max(dirtyEnd, batchOffset + bytes);
        }
        var rejection = new JournalFullException(
                "there is no space to write to " + segment.describe() + ": " + cause.getMessage()
                        + ". Free some disk space and retry",
                cause);
        rejectedBytes = bytes;
        health.batchRejected(String.valueOf(rejection.getMessage()));
        if (!isRejecting) {
            isRejecting = true;
            Log.LOG.warn("{}", rejection.getMessage());
        }
        var rejected = unstage();
        rejected.forEach(each -> each.indexed().rollBack());
        rejected.forEach(each -> ReceiptNotifier.complete(each.receipt(), rejection));
        return rejection;
    }

    private List<Staged> unstage() {
        var all = staged;
        staged = new ArrayList<>();
        return all;
    }

    /** Discards the batch and fails its receipts, after the journal has failed. */
    void abandon(JournalException cause) {
        buffer.clear();
        unstage().forEach(each -> ReceiptNotifier.complete(each.receipt(), cause));
    }

    /** Returns the location of the current segment, for messages. */
    String describe() {
        return segments.isEmpty() ? storage.describe("") : segments.getLast().describe();
    }

    int offset() {
        return batchOffset;
    }

    /** Returns the number of bytes written since the journal was opened. */
    long written() {
        return written;
    }

    // ---- Rolling to the next segment

    /**
     * Seals this segment and starts the next. The spare is allocated first, so that if the disk is full, smaller
     * records can still go into this segment.
     */
    void roll() throws IOException {
        watch.check();
        writeBatch();
        spare.complete(nextNumber());
        if (!sealed) {
            writeControlRecord(RecordFormat.SEAL);
            sealed = true;
        }
        long number = nextNumber();
        segments.add(spare.use(number));
        batchOffset = Segment.HEADER_BYTES;
        lastCrc = Segment.firstCrc(number);
        crcBefore = lastCrc;
        dirtyEnd = 0;
        sealed = false;
    }

    private void writeControlRecord(byte kind) throws IOException {
        RecordFormat.putControl(buffer, kind);
        lastCrc = RecordFormat.putHeader(buffer, 0, segments.getLast().number(), batchOffset, lastCrc, batchOffset);
        writeBatch();
    }

    long nextNumber() {
        return segments.isEmpty() ? 1 : segments.getLast().number() + 1;
    }

    /** Probes whether the disk now has space for the last rejected batch. */
    void probeFreeSpace() {
        if (isRejecting && FreeSpaceProbe.succeeds(storage, rejectedBytes)) {
            isRejecting = false;
            health.batchSynced();
        }
    }

    // ---- Closing

    /** Writes the remaining batch, followed by a close record. */
    void writeClose() throws IOException {
        if (!sealed) {
            writeBatch();
            // The close record must leave space for the seal record.
            if (freeBytes() >= RecordFormat.CONTROL_BYTES) {
                writeControlRecord(RecordFormat.CLOSE);
            }
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(ActiveSegment.class);
    }
}
