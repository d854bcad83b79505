package dev.casty.runtime.storage.file;

import dev.casty.journal.JournalException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.index.IndexedKey;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.RecoveryScan;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the index when a file journal is opened, by reading every segment once. Nothing is modified until the whole
 * journal has been validated. Then a torn tail is zeroed, and the recovered data is synced.
 */
public final class JournalRecovery implements Closeable {
    private final Storage storage;
    private final SyncMark.Position mark;
    public final KeyIndex index;
    public final Deque<Segment> segments = new ArrayDeque<>();
    /** The offset for the next record in the last segment. */
    int offset;

    int lastCrc;
    /** The offset of the last batch. Everything before it is known to be synced. */
    private int batchOffset;
    /** Reused for each segment, because allocation would dominate the recovery time. */
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** The keys that have an entry with several pieces. */
    private final Set<String> inPieces = new HashSet<>();

    private long dropped;
    /** Whether the last segment is sealed or there is none, so that the next record needs a new segment. */
    boolean sealed = true;

    public JournalRecovery(Storage storage, SyncMark.Position mark) {
        this(storage, mark, new KeyIndex());
    }

    JournalRecovery(Storage storage, SyncMark.Position mark, KeyIndex index) {
        this.storage = storage;
        this.mark = mark;
        this.index = index;
    }

    public void run() throws IOException {
        run(null);
    }

    /** Like {@link #run()}, but indexes only the keys that match a filter, if there is one. Checks all records. */
    public void run(@Nullable Predicate<String> keys) throws IOException {
        var numbers = numbers(storage.list());
        checkComplete(numbers);
        boolean torn = false;
        for (long number : numbers) {
            var segment = Segment.open(storage, number);
            segments.add(segment);
            torn = scan(segment, number == numbers.getLast(), keys);
        }
        checkFirstSegment();
        index.dropUnfinished();
        checkGaps();
        index.forgetOldDeletions(dropped);
        readWakeTimesOfLongEntries();
        index.orderDueTimes();
        if (torn) {
            segments.getLast().zeroFrom(offset);
        }
        syncLastBatch();
        deleteDropped();
        buffer = ByteBuffer.allocate(0); // a tool may keep many journals open
    }

    /**
     * Makes the last batch durable. After a kill or a failed sync it may exist only in the page cache, but it has now
     * been read and must not disappear. It is rewritten first, because a sync that follows a failed one may report
     * success without writing anything.
     */
    private void syncLastBatch() throws IOException {
        if (!segments.isEmpty()) {
            segments.getLast().write(buffer.slice(batchOffset, offset - batchOffset), batchOffset);
            segments.getLast().force();
            storage.force();
        }
    }

    private static List<Long> numbers(List<String> names) {
        return names.stream()
                .filter(Segment::isSegment)
                .map(Segment::number)
                .sorted()
                .toList();
    }

    /** Checks that no segment is missing in the middle or at the end. */
    private void checkComplete(List<Long> numbers) {
        for (int i = 1; i < numbers.size(); i++) {
            if (numbers.get(i) != numbers.get(i - 1) + 1) {
                throw missing(numbers.get(i - 1) + 1);
            }
        }
        if (mark.segment() > 0 && (numbers.isEmpty() || mark.segment() > numbers.getLast())) {
            throw missing(mark.segment());
        }
    }

    private JournalException missing(long number) {
        return new JournalException(storage.describe(Segment.name(number))
                + " is damaged at offset 0: the file is missing. Restore it from a backup");
    }

    /**
     * Takes the wake time from a key's latest entry, which may be followed by copies of older ones. A large entry is
     * handled later: its wake time is in its first piece, which compaction may have moved after the last.
     */
    private void recordWakeTime(String key, IndexedKey indexed, RecordPosition position, ByteBuffer body) {
        if (!position.isSingleRecord()) {
            inPieces.add(key);
        } else if (position.sequence() == indexed.sequence()) {
            index.setWakeTime(indexed, WakeTime.of(RecordFormat.payload(body)));
        }
    }

    private void readWakeTimesOfLongEntries() {
        for (var key : inPieces) {
            var indexed = index.getOrCreate(key);
            var first = indexed.lastEntry();
            if (first != null && !first.isSingleRecord()) {
                index.setWakeTime(indexed, WakeTime.of(RecordFormat.payload(Segment.readBody(segments, first))));
            }
        }
        inPieces.clear();
    }

    /** Indexes a segment, and returns whether it has a torn tail. */
    private boolean scan(Segment segment, boolean last, @Nullable Predicate<String> keys) {
        if (keys != null && buffer.capacity() < segment.size()) {
            // A running system checks many copies this way, and direct memory would be freed too late.
            buffer = ByteBuffer.allocate(segment.size());
        }
        buffer = segment.readAll(buffer);
        var scan = new RecoveryScan(segment.describe(), segment.number(), buffer);
        var cursor = scan.cursor();
        while (scan.nextEntry()) {
            var body = cursor.body();
            if (keys != null && !keys.test(RecordFormat.key(body))) {
                continue;
            }
            var position = RecordPosition.of(segment.number(), cursor.start(), body);
            if (!position.isSingleRecord()
                    || !index.putCold(RecordFormat.keyBytes(body), position, WakeTime.of(RecordFormat.payload(body)))) {
                put(position, body);
            }
        }
        dropped = Math.max(dropped, scan.dropped());
        if (!last) {
            if (!scan.isSealed()) {
                throw scan.damaged(cursor.end(), "the records end without a seal, although a later segment exists");
            }
            return false;
        }
        offset = cursor.end();
        lastCrc = cursor.lastCrc();
        batchOffset = cursor.batchOffset();
        sealed = scan.isSealed();
        int syncedOffset = mark.segment() == segment.number() ? mark.offset() : 0;
        return scan.isTorn(syncedOffset);
    }

    private void put(RecordPosition position, ByteBuffer body) {
        var key = RecordFormat.key(body);
        var indexed = index.getOrCreate(key);
        index.put(indexed, position);
        recordWakeTime(key, indexed, position, body);
        index.evict();
    }

    /** Checks that every segment before the first was dropped by a drop record. */
    private void checkFirstSegment() {
        if (!segments.isEmpty() && segments.getFirst().number() > dropped + 1) {
            throw missing(segments.getFirst().number() - 1);
        }
    }

    /** Must run after the drop record is durable, or the next recovery could report these segments as missing. */
    private void deleteDropped() throws IOException {
        while (!segments.isEmpty() && segments.getFirst().number() <= dropped) {
            segments.removeFirst().delete();
        }
    }

    private void checkGaps() {
        index.gaps().entrySet().stream().findFirst().ifPresent(gap -> {
            throw new JournalException(
                    segments.getFirst().describe() + " is damaged at offset 0: entry " + gap.getValue() + " of "
                            + gap.getKey() + " was written, but is in no segment. Restore the directory from a backup");
        });
    }

    /** Closes the segments. Call this only if they are not handed over to a writer. */
    @Override
    public void close() throws IOException {
        for (var segment : segments) {
            segment.close();
        }
    }
}
