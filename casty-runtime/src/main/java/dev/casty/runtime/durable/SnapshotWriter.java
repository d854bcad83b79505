package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to snapshot a durable actor's state, and writes the snapshot, which supersedes all earlier entries.
 *
 * <p>A snapshot is due when the changes since the last one are larger than it. Recovery therefore reads a small
 * multiple of the state's size, and write amplification is at most two. A small snapshot is written instead of the
 * change that makes it due.
 *
 * <p>A large state is encoded on another worker while the actor keeps running. Changes made in the meantime are written
 * as usual, and repeated after the snapshot in the same entry. Confined to the actor's thread.
 */
final class SnapshotWriter {
    private static final long MAX_SMALL_STATE_BYTES = 4096;
    /** Up to this size, appending a change to a row is cheaper than encoding a snapshot. */
    private static final long SHORT_ROW_BYTES = 640;
    /** The size of the largest snapshot that PostgreSQL keeps in the actor's own row. */
    private static final long MAX_ROW_BYTES = 1_700;

    /** The approximate overhead of a journal entry in addition to its key and payload. */
    private static final int ENTRY_OVERHEAD_BYTES = 32;
    /**
     * Up to this many bytes of changes, a snapshot is encoded on the actor's thread. The changes are larger than the
     * previous snapshot, so the state is at most twice this size and takes about 100 us to encode.
     */
    private static final int MAX_INLINE_BYTES = 32 << 10;

    private static final byte[] FAILED = {};

    private final JournalAppender appender;

    private long changeBytes;
    private long bytes;
    private @Nullable BackgroundSnapshot inProgress;
    private @Nullable HeapEstimate heap;
    /** Whether the next snapshot is encoded inline regardless of size, because the last one failed or fell behind. */
    private boolean forceInline;

    SnapshotWriter(JournalAppender appender) {
        this.appender = appender;
    }

    /** A snapshot that is being encoded in the background, with the changes made since it was taken. */
    private final class BackgroundSnapshot {
        private final Supplier<byte[]> snapshot;
        private final List<byte[]> laterChanges = new ArrayList<>();
        private volatile byte @Nullable [] result;

        BackgroundSnapshot(Supplier<byte[]> snapshot) {
            this.snapshot = snapshot;
        }

        void encode() {
            var bytes = FAILED;
            try {
                bytes = snapshot.get();
            } catch (RuntimeException e) {
                Log.LOG.debug(
                        "Encoding the snapshot of {} in the background failed; the actor will retry", appender.key, e);
            } finally {
                result = bytes;
                appender.requestSettling();
            }
        }

        int changeBytes() {
            return laterChanges.stream().mapToInt(each -> each.length).sum();
        }
    }

    /** Forgets its snapshot when it runs, because a worker's queue keeps up to 256 finished tasks reachable. */
    private final class EncodingTask implements Task {
        private @Nullable BackgroundSnapshot pending;

        EncodingTask(BackgroundSnapshot pending) {
            this.pending = pending;
        }

        @Override
        public void run() {
            var snapshot = Objects.requireNonNull(pending, "pending");
            pending = null;
            snapshot.encode();
        }

        @Override
        public String toString() {
            return "the snapshot of " + appender.key;
        }
    }

    /** Resets the byte counts, and abandons any background snapshot. */
    void reset() {
        changeBytes = 0;
        bytes = 0;
        inProgress = null;
    }

    /** Returns the size of the last snapshot and of the changes after it. */
    long storedBytes() {
        return bytes + changeBytes;
    }

    void estimateHeap(StateType<?> type) {
        heap = new HeapEstimate(type, storedBytes());
    }

    /** Adds the fields of an instance that has none stored to the estimate, if there is one. */
    void countInitialValues(Supplier<byte @Nullable []> entry) {
        var encoded = heap == null ? null : entry.get();
        if (heap != null && encoded != null) {
            heap.onInitialValues(encoded);
        }
    }

    long heapBytes() {
        return heap == null ? 0 : heap.bytes();
    }

    /** Counts an entry that was loaded or appended. The very first change counts as a snapshot. */
    void count(Entry.Kind kind, byte[] payload) {
        int size = sizeOf(payload);
        if (kind == Entry.Kind.SNAPSHOT || bytes == 0) {
            bytes = size;
            changeBytes = 0;
            if (heap != null) {
                heap.onSnapshot(payload);
            }
        } else {
            changeBytes += size;
            if (heap != null) {
                heap.onChange(payload);
            }
        }
    }

    private int sizeOf(byte[] payload) {
        return payload.length + appender.key.length() + ENTRY_OVERHEAD_BYTES;
    }

    /** Counts an appended change. */
    void onChange(byte[] payload) {
        count(Entry.Kind.CHANGE, payload);
        if (inProgress != null) {
            inProgress.laterChanges.add(payload);
        }
    }

    /** Counts the growth of the last change when another one is coalesced with it. */
    void onCoalesced(byte[] before, byte[] payload) {
        changeBytes += payload.length - before.length;
        if (heap != null) {
            heap.onCoalesced(before, payload);
        }
        if (inProgress != null) {
            inProgress.laterChanges.set(inProgress.laterChanges.size() - 1, payload);
        }
    }

    /**
     * Whether the state is small but spread over several entries. A journal with a low threshold keeps small states
     * compact anyway, and an extra snapshot would double the writes of an actor that is activated for one change.
     */
    boolean isFragmented() {
        return inProgress == null
                && changeBytes > 0
                && bytes + changeBytes <= MAX_SMALL_STATE_BYTES
                && appender.journal.snapshotThresholdBytes() >= MAX_SMALL_STATE_BYTES;
    }

    boolean isDue() {
        return isDueAt(changeBytes);
    }

    private boolean isDueAt(long changed) {
        return inProgress == null && changed > Math.max(appender.journal.snapshotThresholdBytes(), bytes);
    }

    /**
     * Whether a snapshot should be written instead of the next change. A large one is not, because the change's effects
     * would have to wait for it.
     *
     * @param absorbed the pending change that {@code change} includes, or null
     */
    boolean supersedes(byte[] change, byte @Nullable [] absorbed) {
        long changed = changeBytes + (absorbed == null ? sizeOf(change) : change.length - absorbed.length);
        return bytes > 0 && changed <= MAX_INLINE_BYTES && (isDueAt(changed) || isCheaperThan(change, changed));
    }

    /**
     * A journal with a low threshold keeps the latest entries in one row, which each change rewrites. A change to the
     * state's parts, which begins with a wake time, takes hundreds of bytes and would soon make that row overflow. If
     * the state fits into the row, its snapshot is cheaper.
     */
    private boolean isCheaperThan(byte[] change, long changed) {
        return bytes <= MAX_ROW_BYTES
                && bytes + changed > SHORT_ROW_BYTES
                && inProgress == null
                && appender.journal.snapshotThresholdBytes() < MAX_SMALL_STATE_BYTES
                && WakeTime.isIn(change);
    }

    /**
     * Encodes a snapshot that {@linkplain #supersedes supersedes} a change. Returns null if that fails or the result is
     * too large. The change has been accepted, so it must then be written as usual, after which {@link #take} reports
     * the problem.
     */
    byte @Nullable [] tryEncode(Supplier<byte[]> snapshot) {
        try {
            var encoded = snapshot.get();
            return encoded.length <= appender.maxEntryBytes() ? encoded : null;
        } catch (RuntimeException | Error _) {
            return null;
        }
    }

    /**
     * Writes a snapshot of the current state, or starts encoding it in the background.
     *
     * @param isEncoded whether all fields are already encoded and only need to be copied
     */
    void take(Supplier<byte[]> snapshot, boolean isEncoded) {
        if (isEncoded || forceInline || changeBytes <= MAX_INLINE_BYTES) {
            forceInline = false;
            write(snapshot.get());
            return;
        }
        // Later changes must follow the snapshot, so they can't be coalesced with an earlier entry.
        appender.stopCoalescing();
        var encoding = new BackgroundSnapshot(snapshot);
        inProgress = encoding;
        appender.dispatcher.executeLater(new EncodingTask(encoding));
    }

    /** Writes the background snapshot if it is ready. */
    void writeIfEncoded() {
        var done = inProgress;
        var result = done == null ? null : done.result;
        if (done == null || result == null) {
            return;
        }
        inProgress = null;
        int laterBytes = done.changeBytes();
        boolean fits = laterBytes <= appender.maxEntryBytes() - result.length;
        // The repeated changes may be obsolete, and would take up space until the next snapshot.
        if (result == FAILED || laterBytes > result.length / 2 || (laterBytes > 0 && !fits)) {
            forceInline = true;
            return;
        }
        done.laterChanges.addFirst(result);
        write(WakeTime.join(done.laterChanges));
    }

    /** Skips an oversized snapshot, because the journal would reject it and the actor would fail. */
    private void write(byte[] snapshot) {
        count(Entry.Kind.SNAPSHOT, snapshot);
        int max = appender.maxEntryBytes();
        if (snapshot.length <= max) {
            appender.append(Entry.Kind.SNAPSHOT, snapshot, Attachments.NONE);
            return;
        }
        Log.LOG.warn(
                "The state of {} takes {} bytes, but a journal entry is limited to {}. No snapshot can be written, so"
                        + " the journal grows with every change. Split the state across several actors",
                appender.key,
                snapshot.length,
                max);
    }

    /** Defers creating the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);
    }
}
