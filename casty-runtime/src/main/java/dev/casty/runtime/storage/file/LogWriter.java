package dev.casty.runtime.storage.file;

import dev.casty.inspect.JournalSummary;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.disk.FilesChangedException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.index.IndexedKey;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import dev.casty.runtime.storage.journal.JournalCut;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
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

    private static final byte[] EMPTY = {};
    /** A record holds at least this much payload, however long its key is. */
    private static final int MIN_PIECE_BYTES = 64;

    private final String location;

    private final SyncMark mark;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final SpareSegment spare;
    private final ActiveSegment active;
    private final Compaction compaction;
    private final FileJournalHealth health;
    /** The maximum record size. Only a very long key makes a record larger. */
    private final int maxRecordBytes;

    private final int maxKeyBytes;
    /** The keys whose deletions are not durable yet. */
    private final List<String> deletions = new ArrayList<>();

    private @Nullable JournalException failure;
    /** The number of bytes that had been written after the last compaction step. */
    private long compacted;

    /** The scrubs in progress, by the number of the first segment that they keep. */
    private final NavigableMap<Long, CompletableFuture<Boolean>> scrubs = new TreeMap<>();

    /** The backups that are reading segments. Compaction waits for them, unless the disk is full. */
    private final Set<JournalCut> pins = new HashSet<>();

    LogWriter(Storage storage, int segmentBytes, SyncMark mark, JournalRecovery recovery, FileJournalHealth health) {
        location = storage.describe("");
        this.mark = mark;
        this.health = health;
        index = recovery.index;
        segments = recovery.segments;
        // Segments may have been larger in an earlier run, and their records must still fit when they are copied.
        int size = Math.max(
                segmentBytes,
                index.longestRecord(segmentBytes - ActiveSegment.OVERHEAD_BYTES) + ActiveSegment.OVERHEAD_BYTES);
        maxRecordBytes = ActiveSegment.maxRecordBytes(size, MIN_RECORDS);
        int maxBytes = size - ActiveSegment.OVERHEAD_BYTES - RecordFormat.pieceOverheadBytes(0) - MIN_PIECE_BYTES;
        maxKeyBytes = Math.min(Short.MAX_VALUE, maxBytes);
        spare = new SpareSegment(storage, size, health);
        active = new ActiveSegment(storage, spare, mark, recovery, health);
        compaction = new Compaction(active, spare, index, segments);
    }

    /** An entry to append. In a group, only the last one has a receipt. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Append(
            String key,
            byte[] keyBytes,
            long sequence,
            Entry.Kind kind,
            byte[] payload,
            @Nullable Receipt receipt) {
        Append withoutReceipt() {
            return new Append(key, keyBytes, sequence, kind, payload, null);
        }

        long bytes() {
            return RecordFormat.bytes(keyBytes, payload);
        }
    }

    /** Returns the metrics. Thread-safe. */
    FileJournalMetrics metrics() {
        return active.metrics();
    }

    JournalSummary describe() {
        return new JournalSummary(
                location,
                index.countStates(),
                segments.size(),
                segments.stream().mapToLong(Segment::size).sum(),
                index.liveBytes(),
                metrics().freeBytes());
    }

    /** Adds an entry to the batch. A large entry may span several batches. */
    void append(Append append) {
        if (failure != null) {
            ReceiptNotifier.complete(append.receipt(), failure);
            return;
        }
        if (active.isEmpty()) {
            index.evict();
        }
        var indexed = index.getOrCreate(append.key());
        var problem = problem(indexed, append);
        if (problem == null) {
            put(indexed, append);
        } else {
            reject(append.receipt(), problem);
        }
    }

    private @Nullable JournalException problem(IndexedKey indexed, Append append) {
        if (indexed.toDiskSequence(append.sequence()) != indexed.sequence() + 1) {
            return new JournalException("entry " + append.sequence() + " of " + append.key()
                    + " is out of sequence, expected " + (indexed.toWriterSequence(indexed.sequence()) + 1)
                    + ": an earlier entry was rejected, or the key has two writers");
        } else if (append.keyBytes().length > maxKeyBytes) {
            return new JournalException(
                    "the key " + append.key() + " must have at most " + maxKeyBytes + " bytes, but has "
                            + append.keyBytes().length + ". Give the actor and its ancestors shorter names");
        }
        return null;
    }

    /** Adds entries to one batch, which is then {@linkplain ActiveSegment#makeAtomic atomic}. Those of a key are consecutive. */
    void appendTogether(List<Append> group, Receipt receipt) {
        var problem = failure == null ? reserveTogether(group) : failure;
        if (problem != null) {
            reject(receipt, problem);
            return;
        }
        active.makeAtomic();
        for (var each : group) {
            put(index.getOrCreate(each.key()), each == group.getLast() ? each : each.withoutReceipt());
        }
    }

    /** Returns null if the entries can be added without a failure, and without starting another batch. */
    private @Nullable JournalException reserveTogether(List<Append> group) {
        if (active.isEmpty()) {
            index.evict();
        }
        var keys = new HashSet<String>();
        long bytes = 0;
        for (var each : group) {
            var problem = keys.add(each.key()) ? problem(index.getOrCreate(each.key()), each) : null;
            if (problem != null) {
                return problem;
            }
            // Includes a leading deletion, and the overhead of each piece.
            int records = 2 + each.payload().length / maxPieceBytes(each);
            bytes += each.payload().length + (long) records * RecordFormat.pieceOverheadBytes(each.keyBytes().length);
        }
        if (bytes > active.maxBatchBytes()) {
            return new JournalException("the changes of a transaction must take at most " + active.maxBatchBytes()
                    + " bytes in this file journal, but take " + bytes);
        }
        try {
            reserve((int) bytes);
            return null;
        } catch (JournalFullException e) {
            return e;
        } catch (IOException e) {
            return fail(e);
        }
    }

    private int maxPieceBytes(Append append) {
        return Math.max(MIN_PIECE_BYTES, maxRecordBytes - RecordFormat.pieceOverheadBytes(append.keyBytes().length));
    }

    /** Fails an append. Flushes first, so that receipts complete in order. */
    private void reject(@Nullable Receipt receipt, JournalException cause) {
        flush();
        ReceiptNotifier.complete(receipt, cause);
    }

    private void put(IndexedKey indexed, Append append) {
        long sequence = indexed.toDiskSequence(append.sequence());
        try {
            if (indexed.needsLeadingDeletion(sequence)) {
                putEntry(indexed, Entry.Kind.DELETION, sequence - 1, append.keyBytes(), EMPTY, null);
            }
            int maxBytes = maxPieceBytes(append);
            if (append.payload().length <= maxBytes) {
                putEntry(indexed, append.kind(), sequence, append.keyBytes(), append.payload(), append.receipt());
            } else {
                putInPieces(indexed, append, sequence, maxBytes);
            }
            indexed.reserve(sequence);
            if (append.kind() == Entry.Kind.DELETION) {
                deletions.add(append.key());
                indexed.markDeletion();
            }
        } catch (JournalFullException e) {
            reject(append.receipt(), e);
            index.dropUnfinished(indexed);
        } catch (IOException e) {
            ReceiptNotifier.complete(append.receipt(), fail(e));
        }
    }

    private void putEntry(
            IndexedKey indexed, Entry.Kind kind, long sequence, byte[] key, byte[] payload, @Nullable Receipt receipt)
            throws IOException {
        reserve((int) RecordFormat.bytes(key, payload));
        active.putEntry(indexed, kind, sequence, key, payload, receipt);
    }

    private void putInPieces(IndexedKey indexed, Append append, long sequence, int maxBytes) throws IOException {
        int overhead = RecordFormat.pieceOverheadBytes(append.keyBytes().length);
        var remaining = ByteBuffer.wrap(append.payload());
        for (int piece = 0; remaining.hasRemaining(); piece++) {
            int length = Math.min(maxBytes, remaining.remaining());
            reserve(overhead + length);
            active.putPiece(indexed, append, sequence, piece, remaining, length);
        }
    }

    /** Reserves space for a record, while keeping enough free to compact the oldest segment. */
    private void reserve(int bytes) throws IOException {
        active.reserve(bytes);
        if (!spare.isComplete() && active.freeBytes() - bytes < compaction.requiredBytes()) {
            spare.complete(active.nextNumber());
        }
    }

    /** Writes and syncs the batch, and completes its receipts. */
    void flush() {
        if (failure == null) {
            try {
                active.writeBatch();
                // Not after every batch: this may remove keys, and an append that spans batches still holds its key.
                deletions.forEach(index::recordDeletion);
                deletions.clear();
            } catch (JournalFullException _) {
                // The affected receipts have already been failed.
            } catch (IOException e) {
                fail(e);
            }
        }
    }

    private void flushOrThrow() {
        flush();
        if (failure != null) {
            throw failure;
        }
    }

    /** Fails the journal permanently, along with all pending receipts. */
    JournalException fail(Throwable cause) {
        var exception = new JournalException(describeFailure(cause), cause);
        if (cause instanceof FilesChangedException) { // an idle journal has no caller to tell
            Log.LOG.error("{}", exception.getMessage());
        }
        failure = exception;
        health.failed(String.valueOf(exception.getMessage()));
        active.abandon(exception);
        abandonScrubs(exception);
        return exception;
    }

    private String describeFailure(Throwable cause) {
        return cause instanceof FilesChangedException
                ? cause.getMessage() + ". The journal rejects all further writes, because they would be lost. Close"
                        + " the actor system, and check the directory with `casty-journal verify` or"
                        + " restore it from a backup"
                : active.describe() + " could not be written at offset " + active.offset() + ": " + cause.getMessage()
                        + ". The journal rejects all further writes. Close the actor system, repair the disk and"
                        + " restart";
    }

    // ---- Reading

    Stored read(String key) {
        flush();
        index.evict();
        var entries = RecordFormat.readEntries(index.entries(key), each -> Segment.readBody(segments, each));
        return new Stored(index.sequence(key), entries);
    }

    Set<String> keys() {
        flush();
        return index.keys();
    }

    KeyPage listKeys(String prefix, String cursor, int limit) {
        flushOrThrow();
        return index.listKeys(prefix, cursor, limit);
    }

    Due due(long nowMillis, long againMillis, int max) {
        flushOrThrow();
        index.evict();
        return new Due(index.due(nowMillis, againMillis, max), index.nextDue());
    }

    // ---- Backups

    /** The durable part of the log at one moment: a range of segments, and the end of the records in the last one. */
    record Extent(long first, long last, int end) {}

    /** Writes the batch, and suspends compaction until {@link #unpin}. */
    Extent pin(JournalCut cut) {
        flushOrThrow();
        pins.add(cut);
        return new Extent(
                segments.isEmpty() ? 1 : segments.getFirst().number(), active.nextNumber() - 1, active.offset());
    }

    boolean unpin(JournalCut cut) {
        return pins.remove(cut);
    }

    /** Reads part of a segment as it was. The last one ends after its records, with room for a seal. */
    byte[] readPinned(Extent extent, long number, int offset, int maxBytes) {
        if (number < extent.first() || number > extent.last() || offset < 0) {
            throw new JournalException("offset " + offset + " of segment " + number + " is not part of the backup");
        }
        var segment = segments.stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow(() -> new JournalException("the disk of " + location
                        + " became full, so compaction could not wait for the backup. Free some disk space and retry"));
        int end = number == extent.last() ? extent.end() : segment.size();
        int size = Math.min(end + RecordFormat.CONTROL_BYTES, segment.size());
        var bytes = new byte[Math.clamp(size - offset, 0, maxBytes)];
        segment.readFully(ByteBuffer.wrap(bytes, 0, Math.clamp(end - offset, 0, bytes.length)), offset);
        return bytes;
    }

    // ---- Maintenance between batches

    /** Returns whether there is maintenance to do. Each step is short, so it barely delays new appends. */
    boolean needsMaintenance() {
        return failure == null
                && (canCompact() || canFillSpare() || active.watch().isDue());
    }

    private boolean canCompact() {
        return (pins.isEmpty() || spare.isFull())
                && compaction.shouldRun()
                && (!spare.isFull() || spare.isComplete() || active.freeBytes() >= compaction.requiredBytes());
    }

    private boolean canFillSpare() {
        return !spare.isFull() && !spare.isComplete() && !segments.isEmpty();
    }

    /** Runs one maintenance step. Compaction comes first, because deleting a segment frees space for the spare. */
    void maintain() {
        try {
            active.watch().check();
            if (canCompact()) {
                compact();
            } else if (canFillSpare()) {
                spare.fill(active.nextNumber());
            }
        } catch (JournalFullException _) {
            // Already logged. Appends fail only once the last segment is full too.
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Runs the maintenance that can't wait for an idle moment, because sustained writes would outrun it. */
    void keepUp() {
        if (failure == null && canCompact()) {
            maintain();
        }
        // Fill the spare twice as fast as the active segment.
        while (failure == null && canFillSpare() && spare.filled() < Math.min(2L * active.offset(), spare.size())) {
            maintain();
        }
    }

    /** Copies as much as was written since the last step. That keeps up, because about half of the log is garbage. */
    private void compact() throws IOException {
        int bytes = Math.clamp(active.written() - compacted, STEP_BYTES, Integer.MAX_VALUE);
        if (compaction.step(bytes)) {
            spare.spaceFreed();
        }
        compacted = active.written();
        while (!scrubs.isEmpty() && scrubs.firstKey() <= segments.getFirst().number()) {
            scrubs.pollFirstEntry().getValue().complete(true);
        }
    }

    /** Begins to copy the live entries out of all present segments. */
    CompletableFuture<Boolean> scrub() {
        flushOrThrow();
        var done = new CompletableFuture<Boolean>();
        try {
            if (segments.isEmpty()) {
                done.complete(true);
            } else {
                scrubs.put(compaction.scrub(), done);
            }
        } catch (IOException e) {
            throw fail(e);
        }
        return done;
    }

    private void abandonScrubs(JournalException cause) {
        scrubs.values().forEach(each -> each.completeExceptionally(cause));
        scrubs.clear();
    }

    /** Checks whether disk space has been freed, which an idle journal would otherwise not notice. */
    void probeFreeSpace() {
        flush();
        if (failure == null) {
            active.probeFreeSpace();
            try {
                if (spare.isFull()) {
                    spare.fill(active.nextNumber());
                }
            } catch (JournalFullException _) {
                // The disk is still full.
            } catch (IOException e) {
                fail(e);
            }
        }
    }

    // ---- Closing

    void close() {
        abandonScrubs(new JournalException("the journal is closed"));
        try {
            if (failure == null) {
                active.writeClose();
            }
        } catch (JournalFullException _) {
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
            Log.LOG.warn("Could not close a journal file; no data is lost." + " Check the disk", e);
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    }
}
