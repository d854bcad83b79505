package dev.casty.runtime.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.DiskFullException;
import dev.casty.runtime.storage.Storage;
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
    static final int FRAME_BYTES = Segment.HEADER_BYTES + Records.MARK_BYTES + Records.DROP_BYTES;

    private final Storage storage;
    private final SyncedMark mark;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final SpareSegment spare;
    private final Obstacles obstacles;
    private final Activity activity;
    private final ByteBuffer buffer;
    private List<Staged> staged = new ArrayList<>();

    private boolean sealed;
    /** The segment offset of the buffered batch. */
    private int batch;

    private int lastCrc;
    /** The CRC of the last record before the batch. */
    private int crcBefore;
    /** The offset up to which a rolled-back batch may have left bytes. */
    private int dirty;
    /** Whether the last batch was rejected because the disk was full. */
    private boolean refusing;

    private int refusedBytes;

    private long written;
    /** The last segment that may contain entries with a {@link WakeTime}, or 0 if there is none. */
    private long waking;

    /** A buffered record. Copies, and pieces that don't complete their entry, have no receipt. */
    private record Staged(
            KnownKey of, Position position, @Nullable Receipt receipt, long wakeMillis) {}

    /** The wake time of a record that leaves its actor's wake time unchanged. */
    private static final long AS_BEFORE = Long.MIN_VALUE;

    ActiveSegment(Storage storage, SpareSegment spare, SyncedMark mark, Recovery recovery, Obstacles obstacles) {
        this.storage = storage;
        this.spare = spare;
        this.mark = mark;
        this.obstacles = obstacles;
        index = recovery.index;
        segments = recovery.segments;
        activity = new Activity(storage, spare.size());
        activity.segments(segments.size());
        sealed = recovery.sealed;
        batch = recovery.offset;
        lastCrc = recovery.lastCrc;
        crcBefore = lastCrc;
        int most = Math.min(BATCH_BYTES, spare.size());
        buffer = ByteBuffer.allocateDirect(Math.max(index.longest(most), most));
        for (var each : segments) {
            waking = each.format() == Segment.WAKING_FORMAT ? each.number() : waking;
        }
    }

    Activity activity() {
        return activity;
    }

    /** Returns the largest record size such that a segment holds {@code minRecords} and no record exceeds a batch. */
    static int recordBytes(int segmentBytes, int atLeast) {
        return (segmentBytes - FRAME_BYTES) / Math.max(atLeast, Math.ceilDiv(segmentBytes, BATCH_BYTES));
    }

    // ---- Building a batch. Callers reserve space for each record first.

    /** Adds a record that holds a complete entry to the batch. */
    void putEntry(KnownKey of, Entry.Kind kind, long number, byte[] key, byte[] payload, @Nullable Receipt receipt) {
        int start = buffer.position();
        Records.putEntry(buffer, kind, number, key, payload);
        stage(of, start, receipt, WakeTime.of(payload));
    }

    /** Adds a record that holds the next piece of a large entry to the batch. */
    void putPiece(KnownKey of, LogWriter.Append append, long number, int piece, ByteBuffer left, int length) {
        int start = buffer.position();
        Records.putPiece(buffer, append.kind(), number, append.keyBytes(), piece, left, length);
        if (left.hasRemaining()) {
            stage(of, start, null, AS_BEFORE);
        } else {
            stage(of, start, append.receipt(), WakeTime.of(append.payload()));
        }
    }

    /** Reserves space for a copy of an existing record and adds the copy to the batch. */
    void copy(KnownKey of, ByteBuffer body) throws IOException {
        makeRoom(Records.HEADER_BYTES + body.remaining(), WakeTime.isIn(Records.payload(body)));
        int start = buffer.position();
        Records.putCopy(buffer, body);
        stage(of, start, null, AS_BEFORE);
    }

    /** Completes the header of the record at buffer position {@code start}, and stages the record. */
    private void stage(KnownKey of, int start, @Nullable Receipt receipt, long wakeMillis) {
        long segment = segments.getLast().number();
        int offset = batch + start;
        lastCrc = Records.seal(buffer, start, segment, offset, lastCrc, batch);
        int body = start + Records.HEADER_BYTES;
        var position = Position.of(segment, offset, buffer.slice(body, buffer.position() - body));
        staged.add(new Staged(of, position, receipt, wakeMillis));
    }

    /** Durably records that all segments up to {@code segment} are obsolete, because their live records were copied. */
    void writeDrop(long segment) throws IOException {
        if (room() < Records.DROP_BYTES) {
            begin();
        }
        Records.putDrop(buffer, segment);
        lastCrc = Records.seal(buffer, 0, segments.getLast().number(), batch, lastCrc, batch);
        writeBatch();
    }

    boolean isEmpty() {
        return buffer.position() == 0;
    }

    /** Returns the free bytes in the segment, excluding those reserved for its seal record. */
    int room() {
        return sealed ? 0 : segments.getLast().size() - Records.MARK_BYTES - batch - buffer.position();
    }

    /** Ensures that a record of this size fits, starting a new batch or segment if necessary. */
    private void makeRoom(int bytes) throws IOException {
        if (room() < bytes + Records.DROP_BYTES) {
            begin();
        }
        if (buffer.remaining() < bytes) {
            writeBatch();
        }
    }

    /**
     * Like {@link #makeRoom(int)}, but puts a record with a wake time into a segment whose format older versions of
     * Casty reject. Later segments keep that format for as long as such records exist, so that compaction can copy them
     * even when the disk is full.
     */
    void makeRoom(int bytes, boolean isWaking) throws IOException {
        if (isWaking) {
            boolean isNews = segments.isEmpty() || segments.getLast().format() != Segment.WAKING_FORMAT;
            waking = isNews ? nextNumber() : segments.getLast().number();
            if (isNews) {
                begin();
            }
        }
        makeRoom(bytes);
        waking = isWaking ? segments.getLast().number() : waking;
    }

    /** Writes and syncs the batch, and completes its receipts. */
    void writeBatch() throws IOException {
        if (buffer.position() == 0) {
            return;
        }
        var segment = segments.getLast();
        int bytes = buffer.position();
        var begun = activity.begins();
        long since = System.nanoTime();
        try {
            segment.write(buffer.flip(), batch);
            clean(segment, batch + bytes);
        } catch (DiskFullException e) {
            throw takeBack(segment, bytes, e);
        }
        segment.force();
        activity.segments(segments.size());
        activity.written(begun, bytes, System.nanoTime() - since);
        batch += bytes;
        written += bytes;
        crcBefore = lastCrc;
        refusing = false;
        obstacles.written();
        mark(segment);
        buffer.clear();
        staged.forEach(this::index);
        unstage().forEach(each -> Receipts.tell(each.receipt(), null));
    }

    private void index(Staged each) {
        index.put(each.of(), each.position());
        if (each.wakeMillis() != AS_BEFORE) {
            index.wake(each.of(), each.wakeMillis());
        }
    }

    /** Updates the sync mark. A full disk is harmless here, because an older mark is still correct. */
    private void mark(Segment segment) throws IOException {
        try {
            mark.write(segment.number(), batch);
        } catch (DiskFullException e) {
            Log.LOG.debug("Could not update the sync mark because the disk is full", e);
        }
    }

    /**
     * Zeroes the remains of a rolled-back batch. They would be valid records if the batch that replaces them starts
     * with the same records.
     */
    private void clean(Segment segment, int from) throws IOException {
        if (dirty > from) {
            segment.write(ByteBuffer.allocate(dirty - from), from);
        }
        dirty = 0;
    }

    /**
     * Rolls back a batch for which the disk had no space. This can happen even in a preallocated segment, because
     * copy-on-write file systems never write in place. The next batch overwrites it.
     */
    private JournalFullException takeBack(Segment segment, int bytes, DiskFullException cause) {
        dirty = Math.max(dirty, batch + bytes);
        buffer.clear();
        lastCrc = crcBefore;
        try {
            clean(segment, batch);
        } catch (IOException e) {
            // The next batch zeroes the remains.
            dirty = Math.max(dirty, batch + bytes);
        }
        var refusal = new JournalFullException(
                "there is no space to write to " + segment.describe() + ": " + cause.getMessage()
                        + ". Free some disk space and retry",
                cause);
        refusedBytes = bytes;
        obstacles.refused(String.valueOf(refusal.getMessage()));
        if (!refusing) {
            refusing = true;
            Log.LOG.warn("{}", refusal.getMessage());
        }
        var refused = unstage();
        refused.forEach(each -> each.of().takeBack());
        refused.forEach(each -> Receipts.tell(each.receipt(), refusal));
        return refusal;
    }

    private List<Staged> unstage() {
        var all = staged;
        staged = new ArrayList<>();
        return all;
    }

    /** Discards the batch and fails its receipts, after the journal has failed. */
    void abandon(JournalException why) {
        buffer.clear();
        unstage().forEach(each -> Receipts.tell(each.receipt(), why));
    }

    /** Returns the location of the current segment, for messages. */
    String describe() {
        return segments.isEmpty() ? storage.describe("") : segments.getLast().describe();
    }

    int offset() {
        return batch;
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
    private void begin() throws IOException {
        writeBatch();
        spare.complete(nextNumber());
        if (!sealed) {
            writeMark(Records.SEAL);
            sealed = true;
        }
        long number = nextNumber();
        boolean isWaking =
                waking > 0 && (waking == number || waking >= segments.getFirst().number());
        segments.add(spare.use(number, isWaking ? Segment.WAKING_FORMAT : Segment.FIRST_FORMAT));
        batch = Segment.HEADER_BYTES;
        lastCrc = Segment.firstCrc(number);
        crcBefore = lastCrc;
        dirty = 0;
        sealed = false;
    }

    private void writeMark(byte kind) throws IOException {
        Records.putMark(buffer, kind);
        lastCrc = Records.seal(buffer, 0, segments.getLast().number(), batch, lastCrc, batch);
        writeBatch();
    }

    long nextNumber() {
        return segments.isEmpty() ? 1 : segments.getLast().number() + 1;
    }

    /** Probes whether the disk now has space for the last rejected batch. */
    void tryRefused() {
        if (refusing && RoomTrial.succeeds(storage, refusedBytes)) {
            refusing = false;
            obstacles.written();
        }
    }

    // ---- Closing

    /** Writes the remaining batch, followed by a close record. */
    void end() throws IOException {
        if (!sealed) {
            writeBatch();
            // The close record must leave space for the seal record.
            if (room() >= Records.MARK_BYTES) {
                writeMark(Records.CLOSE);
            }
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(ActiveSegment.class);
    }
}
