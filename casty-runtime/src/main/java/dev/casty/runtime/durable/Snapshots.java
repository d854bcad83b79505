package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to snapshot a durable actor's state, and writes the snapshot, which supersedes all earlier entries.
 *
 * <p>A snapshot is due when the changes since the last one are larger than it. Recovery therefore reads a small
 * multiple of the state's size, and write amplification is at most two.
 *
 * <p>A large state is encoded on another worker while the actor keeps running. Changes made in the meantime are written
 * as usual, and repeated after the snapshot in the same entry. Confined to the actor's thread.
 */
final class Snapshots {
    private static final long MAX_SMALL_STATE_BYTES = 4096;
    /** The approximate overhead of a journal entry in addition to its key and payload. */
    private static final int ENTRY_BYTES = 32;
    /**
     * Up to this many bytes of changes, a snapshot is encoded on the actor's thread. The changes are larger than the
     * previous snapshot, so the state is at most twice this size and takes about 100 us to encode.
     */
    private static final int MAX_BYTES_AT_ONCE = 32 << 10;

    private static final byte[] FAILED = {};

    private final String key;
    private final OpenJournal journal;
    private final JournalAppender appends;
    private final Dispatcher dispatcher;
    private final Runnable encoded;

    private long bytesSince;
    private long bytes;
    private @Nullable Encoding underWay;
    /** Whether the next snapshot is encoded inline regardless of size, because the last one failed or fell behind. */
    private boolean atOnce;

    /**
     * Creates the snapshot writer for one actor.
     *
     * @param encoded called on any thread when a background snapshot is ready for {@link #write()}
     */
    Snapshots(String key, OpenJournal journal, JournalAppender appends, Dispatcher dispatcher, Runnable encoded) {
        this.key = key;
        this.journal = journal;
        this.appends = appends;
        this.dispatcher = dispatcher;
        this.encoded = encoded;
    }

    /** A snapshot that is being encoded in the background, with the changes made since it was taken. */
    private final class Encoding implements Task {
        private final Supplier<byte[]> snapshot;
        private final List<byte[]> since = new ArrayList<>();
        private volatile byte @Nullable [] result;

        Encoding(Supplier<byte[]> snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public void run() {
            var bytes = FAILED;
            try {
                bytes = snapshot.get();
            } catch (RuntimeException e) {
                Log.LOG.debug("Encoding the snapshot of {} in the background failed; the actor will retry", key, e);
            } finally {
                result = bytes;
                encoded.run();
            }
        }

        int bytesSince() {
            return since.stream().mapToInt(each -> each.length).sum();
        }

        @Override
        public String toString() {
            return "the snapshot of " + key;
        }
    }

    /** Resets the byte counts, and abandons any background snapshot. */
    void forget() {
        bytesSince = 0;
        bytes = 0;
        underWay = null;
    }

    /** Counts an entry that was loaded or appended. The very first change counts as a snapshot. */
    void count(Entry.Kind kind, byte[] payload) {
        int size = payload.length + key.length() + ENTRY_BYTES;
        if (kind == Entry.Kind.SNAPSHOT || bytes == 0) {
            bytes = size;
            bytesSince = 0;
        } else {
            bytesSince += size;
        }
    }

    /** Counts an appended change. */
    void changed(byte[] payload) {
        count(Entry.Kind.CHANGE, payload);
        if (underWay != null) {
            underWay.since.add(payload);
        }
    }

    /** Counts the growth of the last change when another one is coalesced with it. */
    void grown(byte[] before, byte[] payload) {
        bytesSince += payload.length - before.length;
        if (underWay != null) {
            underWay.since.set(underWay.since.size() - 1, payload);
        }
    }

    /** Whether the state is small but spread over several entries. */
    boolean isScattered() {
        return underWay == null && bytesSince > 0 && bytes + bytesSince <= MAX_SMALL_STATE_BYTES;
    }

    boolean isDue() {
        return underWay == null && bytesSince > Math.max(journal.snapshotThresholdBytes(), bytes);
    }

    /**
     * Writes a snapshot of the current state, or starts encoding it in the background.
     *
     * @param isKnown whether all fields are already encoded and only need to be copied
     */
    void take(Supplier<byte[]> snapshot, boolean isKnown) {
        if (isKnown || atOnce || bytesSince <= MAX_BYTES_AT_ONCE) {
            atOnce = false;
            write(snapshot.get());
            return;
        }
        // Later changes must follow the snapshot, so they can't be coalesced with an earlier entry.
        appends.endJoining();
        var encoding = new Encoding(snapshot);
        underWay = encoding;
        dispatcher.executeLater(encoding);
    }

    /** Writes the background snapshot if it is ready. */
    void write() {
        var done = underWay;
        var result = done == null ? null : done.result;
        if (done == null || result == null) {
            return;
        }
        underWay = null;
        int behind = done.bytesSince();
        boolean hasRoom = behind <= journal.maxPayloadBytes(key) - result.length;
        // The repeated changes may be obsolete, and would take up space until the next snapshot.
        if (result == FAILED || behind > result.length / 2 || behind > 0 && !hasRoom) {
            atOnce = true;
            return;
        }
        done.since.addFirst(result);
        write(WakeTime.join(done.since));
    }

    /** Skips an oversized snapshot, because the journal would reject it and the actor would fail. */
    private void write(byte[] snapshot) {
        count(Entry.Kind.SNAPSHOT, snapshot);
        int max = journal.maxPayloadBytes(key);
        if (snapshot.length <= max) {
            appends.append(key, Entry.Kind.SNAPSHOT, snapshot, List.of());
            return;
        }
        Log.LOG.warn(
                "The state of {} takes {} bytes, but a journal entry is limited to {}. No snapshot can be written, so"
                        + " the journal grows with every change. Split the state across several actors",
                key,
                snapshot.length,
                max);
    }

    /** Defers creating the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    }
}
