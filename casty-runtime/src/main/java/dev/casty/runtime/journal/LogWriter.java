package dev.casty.runtime.journal;

import dev.casty.inspect.JournalSummary;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single-threaded core of the file journal: adds entries to the {@link ActiveSegment}'s batch, serves reads, and
 * runs compaction between batches. Not thread-safe.
 *
 * <p>Any write error other than a full disk fails the journal permanently. It is then unknown whether the batch reached
 * the disk, and a second sync may report success without writing anything.
 */
final class LogWriter {
    private static final int STEP_BYTES = 256 << 10;
    /** A segment holds at least this many records of the maximum size, which limits the space wasted at its end. */
    private static final int MIN_RECORDS = 4;

    private static final byte[] NOTHING = {};
    /** A record holds at least this much payload, however long its key is. */
    private static final int MIN_PIECE_BYTES = 64;

    private final String place;

    private final SyncedMark mark;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final SpareSegment spare;
    private final ActiveSegment active;
    private final Compaction compaction;
    private final Obstacles obstacles;
    /** The maximum record size. Only a very long key makes a record larger. */
    private final int recordBytes;

    private final int maxKeyBytes;
    /** The keys whose deletions are not durable yet. */
    private final List<String> deletions = new ArrayList<>();

    private @Nullable JournalException failure;
    /** The number of bytes that had been written after the last compaction step. */
    private long compacted;

    LogWriter(Storage storage, int segmentBytes, SyncedMark mark, Recovery recovery, Obstacles obstacles) {
        place = storage.describe("");
        this.mark = mark;
        this.obstacles = obstacles;
        index = recovery.index;
        segments = recovery.segments;
        // Segments may have been larger in an earlier run, and their records must still fit when they are copied.
        int size = Math.max(
                segmentBytes, index.longest(segmentBytes - ActiveSegment.FRAME_BYTES) + ActiveSegment.FRAME_BYTES);
        recordBytes = ActiveSegment.recordBytes(size, MIN_RECORDS);
        int most = size - ActiveSegment.FRAME_BYTES - Records.pieceFrameBytes(0) - MIN_PIECE_BYTES;
        maxKeyBytes = Math.min(Short.MAX_VALUE, most);
        spare = new SpareSegment(storage, size, obstacles);
        active = new ActiveSegment(storage, spare, mark, recovery, obstacles);
        compaction = new Compaction(active, spare, index, segments);
    }

    /** An entry to append, with its receipt. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Append(String key, byte[] keyBytes, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        long bytes() {
            return Records.bytes(keyBytes, payload);
        }
    }

    /** Returns the metrics. Thread-safe. */
    Activity activity() {
        return active.activity();
    }

    JournalSummary describe() {
        return new JournalSummary(
                place,
                index.countStates(),
                segments.size(),
                segments.stream().mapToLong(Segment::size).sum(),
                index.liveBytes(),
                activity().roomBytes());
    }

    /** Adds an entry to the batch. A large entry may span several batches. */
    void append(Append append) {
        if (failure != null) {
            Receipts.tell(append.receipt(), failure);
            return;
        }
        if (active.isEmpty()) {
            index.rest();
        }
        var of = index.of(append.key());
        long number = of.number(append.sequence());
        if (number != of.sequence() + 1) {
            refuse(
                    append,
                    new JournalException("entry " + append.sequence() + " of " + append.key()
                            + " is out of sequence, expected " + (of.given(of.sequence()) + 1)
                            + ": an earlier entry was rejected, or the key has two writers"));
        } else if (append.keyBytes().length > maxKeyBytes) {
            refuse(
                    append,
                    new JournalException(
                            "the key " + append.key() + " must have at most " + maxKeyBytes + " bytes, but has "
                                    + append.keyBytes().length + ". Give the actor and its ancestors shorter names"));
        } else {
            put(of, append, number);
        }
    }

    /** Fails an append. Flushes first, so that receipts complete in order. */
    private void refuse(Append append, JournalException cause) {
        flush();
        Receipts.tell(append.receipt(), cause);
    }

    private void put(KnownKey of, Append append, long number) {
        try {
            if (of.isBirth(number)) {
                putWhole(of, Entry.Kind.DELETION, number - 1, append.keyBytes(), NOTHING, null);
            }
            int most = Math.max(MIN_PIECE_BYTES, recordBytes - Records.pieceFrameBytes(append.keyBytes().length));
            if (append.payload().length <= most) {
                putWhole(of, append.kind(), number, append.keyBytes(), append.payload(), append.receipt());
            } else {
                putInPieces(of, append, number, most);
            }
            of.reserve(number);
            if (append.kind() == Entry.Kind.DELETION) {
                deletions.add(append.key());
                of.deletes();
            }
        } catch (JournalFullException e) {
            refuse(append, e);
            index.dropUnfinished(of);
        } catch (IOException e) {
            Receipts.tell(append.receipt(), fail(e));
        }
    }

    private void putWhole(
            KnownKey of, Entry.Kind kind, long number, byte[] key, byte[] payload, @Nullable Receipt receipt)
            throws IOException {
        makeRoom((int) Records.bytes(key, payload), WakeTime.isIn(payload));
        active.putEntry(of, kind, number, key, payload, receipt);
    }

    private void putInPieces(KnownKey of, Append append, long number, int most) throws IOException {
        int frame = Records.pieceFrameBytes(append.keyBytes().length);
        var left = ByteBuffer.wrap(append.payload());
        for (int piece = 0; left.hasRemaining(); piece++) {
            int length = Math.min(most, left.remaining());
            makeRoom(frame + length, piece == 0 && WakeTime.isIn(append.payload()));
            active.putPiece(of, append, number, piece, left, length);
        }
    }

    /** Reserves space for a record, while keeping enough free to compact the oldest segment. */
    private void makeRoom(int bytes, boolean isWaking) throws IOException {
        active.makeRoom(bytes, isWaking);
        if (!spare.isComplete() && active.room() - bytes < compaction.needs()) {
            spare.complete(active.nextNumber());
        }
    }

    /** Writes and syncs the batch, and completes its receipts. */
    void flush() {
        if (failure == null) {
            try {
                active.writeBatch();
                // Not after every batch: this may remove keys, and an append that spans batches still holds its key.
                deletions.forEach(index::deleted);
                deletions.clear();
            } catch (JournalFullException e) {
                // The affected receipts have already been failed.
            } catch (IOException e) {
                fail(e);
            }
        }
    }

    /** Fails the journal permanently, along with all pending receipts. */
    JournalException fail(Throwable cause) {
        var known = new JournalException(
                active.describe() + " could not be written at offset " + active.offset() + ": " + cause.getMessage()
                        + ". The journal rejects all further writes. Close the actor system, repair the disk and"
                        + " restart",
                cause);
        failure = known;
        obstacles.failed(String.valueOf(known.getMessage()));
        active.abandon(known);
        return known;
    }

    // ---- Reading

    Stored read(String key) {
        flush();
        index.rest();
        var entries = Records.readEntries(index.entries(key), each -> Segment.readBody(segments, each));
        return new Stored(index.sequence(key), entries);
    }

    Set<String> keys() {
        flush();
        return index.keys();
    }

    Due due(long nowMillis, long againMillis, int max) {
        flush();
        if (failure != null) {
            throw failure;
        }
        index.rest();
        return new Due(index.due(nowMillis, againMillis, max), index.nextDue());
    }

    // ---- Maintenance between batches

    /** Returns whether there is maintenance to do. Each step is short, so it barely delays new appends. */
    boolean hasWork() {
        return failure == null && (canCompact() || canFillSpare());
    }

    private boolean canCompact() {
        return compaction.isWorthIt() && (!spare.isFull() || spare.isComplete() || active.room() >= compaction.needs());
    }

    private boolean canFillSpare() {
        return !spare.isFull() && !spare.isComplete() && !segments.isEmpty();
    }

    /** Runs one maintenance step. Compaction comes first, because deleting a segment frees space for the spare. */
    void work() {
        try {
            if (canCompact()) {
                compact();
            } else if (canFillSpare()) {
                spare.fill(active.nextNumber());
            }
        } catch (JournalFullException e) {
            // Already logged. Appends fail only once the last segment is full too.
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Runs the maintenance that can't wait for an idle moment, because sustained writes would outrun it. */
    void keepUp() {
        if (failure == null && canCompact()) {
            work();
        }
        // Fill the spare twice as fast as the active segment.
        while (failure == null && canFillSpare() && spare.filled() < Math.min(2L * active.offset(), spare.size())) {
            work();
        }
    }

    /** Copies as much as was written since the last step. That keeps up, because about half of the log is garbage. */
    private void compact() throws IOException {
        int bytes = Math.clamp(active.written() - compacted, STEP_BYTES, Integer.MAX_VALUE);
        if (compaction.run(bytes)) {
            spare.hasRoom();
        }
        compacted = active.written();
    }

    /** Checks whether disk space has been freed, which an idle journal would otherwise not notice. */
    void lookForRoom() {
        flush();
        if (failure == null) {
            active.tryRefused();
            try {
                if (spare.isFull()) {
                    spare.fill(active.nextNumber());
                }
            } catch (JournalFullException e) {
                // The disk is still full.
            } catch (IOException e) {
                fail(e);
            }
        }
    }

    // ---- Closing

    void close() {
        try {
            if (failure == null) {
                active.end();
            }
        } catch (JournalFullException e) {
            // Without a close record, the next start recovers as it would after a crash.
        } catch (IOException e) {
            Log.LOG.error("{}", fail(e).getMessage());
        } finally {
            segments.forEach(LogWriter::close);
            close(spare);
            close(mark);
        }
    }

    private static void close(Closeable file) {
        try {
            file.close();
        } catch (IOException e) {
            Log.LOG.warn("Could not close a journal file; no data is lost", e);
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    }
}
