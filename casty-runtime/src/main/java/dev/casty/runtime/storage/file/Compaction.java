package dev.casty.runtime.storage.file;

import dev.casty.journal.JournalFullException;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.DamagedRecordException;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SegmentIterator;
import dev.casty.runtime.storage.file.segment.SegmentReadBuffer;
import java.io.IOException;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reclaims disk space by incrementally copying the live records of the oldest segment to the end of the log, and then
 * deleting that segment (Rosenblum and Ousterhout's log-structured file system, 1992). Not thread-safe.
 *
 * <p>Compaction itself needs space. The writer therefore keeps {@link #requiredBytes} bytes free in the last segment or the
 * spare, so that compaction can make progress on a full disk.
 */
final class Compaction {
    /**
     * The bytes of a segment that compaction can never reclaim: its overhead, and the record that drops its
     * predecessor. Without this allowance, segments that hold little else would be compacted forever.
     */
    private static final int UNUSED_BYTES = ActiveSegment.OVERHEAD_BYTES + RecordFormat.DROP_BYTES;

    private final ActiveSegment active;
    private final SpareSegment spare;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final int segmentBytes;
    /** Skipping a superseded record is assumed to be this many times cheaper than copying it. */
    private static final int SKIP_SPEEDUP = 8;

    /** With fewer than one key per this many segment bytes, scanning the index is faster than reading the segment. */
    private static final int BYTES_PER_KEY = 1024;

    /** Null unless the oldest segment is being compacted. */
    private @Nullable Cursor current;

    /** The segments below this number are compacted however little that saves. */
    private long scrubBefore;

    /** The records of the oldest segment that remain to be examined, in file order. */
    private record Cursor(SegmentReadBuffer window, Iterator<Map.Entry<String, RecordPosition>> entries) {}

    Compaction(ActiveSegment active, SpareSegment spare, KeyIndex index, Deque<Segment> segments) {
        this.active = active;
        this.spare = spare;
        this.index = index;
        this.segments = segments;
        segmentBytes = spare.size();
    }

    /** Returns the free space needed to compact the oldest segment. */
    int requiredBytes() {
        return segments.size() < 2
                ? 0
                : (int) index.liveBytes(segments.getFirst().number()) + RecordFormat.DROP_BYTES;
    }

    /** Returns whether compaction is under way or would reclaim enough space. */
    boolean shouldRun() {
        if (segments.size() < 2) {
            return false;
        }
        long superseded = -index.liveBytes();
        for (var segment : segments) {
            superseded += segment.size();
        }
        return current != null
                || segments.getFirst().number() < scrubBefore
                || superseded > index.liveBytes() + Math.max(segmentBytes, (long) segments.size() * UNUSED_BYTES)
                // Once the disk has been full, a lower threshold applies to the segments that existed at that time.
                || (segments.getFirst().number() + 1 < spare.fullSince()
                        && superseded > index.liveBytes() / 4 + segmentBytes);
    }

    /** Copies about {@code bytes} bytes, and deletes the segment once nothing in it is live. Returns whether it did. */
    boolean step(int bytes) throws IOException {
        var oldest = segments.getFirst();
        var cursor = current == null ? start(new SegmentReadBuffer(oldest)) : current;
        current = cursor;
        try {
            copy(oldest, cursor, bytes);
            active.writeBatch();
            if (hasLiveRecords(oldest)) {
                return false;
            }
            active.writeDrop(oldest.number());
        } catch (JournalFullException e) {
            current = null;
            throw e;
        }
        current = null;
        segments.removeFirst();
        index.forget(oldest.number());
        oldest.delete();
        return true;
    }

    private Cursor start(SegmentReadBuffer window) {
        return index.size() < window.segment().size() / BYTES_PER_KEY
                ? fromIndex(window)
                : new Cursor(window, new SegmentIterator(window));
    }

    private Cursor fromIndex(SegmentReadBuffer window) {
        var entries = index.liveIn(window.segment().number())
                .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(RecordPosition::offset)))
                .toList();
        return new Cursor(window, entries.iterator());
    }

    private boolean hasLiveRecords(Segment segment) {
        return index.liveBytes(segment.number()) > 0;
    }

    private void copy(Segment oldest, Cursor cursor, int maxBytes) throws IOException {
        var entries = cursor.entries();
        try {
            // Stop as soon as no live record is left, which is often right away.
            for (int bytes = 0; bytes < maxBytes && hasLiveRecords(oldest) && entries.hasNext(); ) {
                var next = entries.next();
                var position = next.getValue();
                var indexed = index.findIfLive(next.getKey(), position);
                if (indexed == null) {
                    bytes += position.length() / SKIP_SPEEDUP;
                } else {
                    active.copy(indexed, cursor.window().body(position));
                    bytes += position.length();
                }
            }
        } catch (DamagedRecordException _) {
            // The damaged record may be superseded. Fall back to scanning the index for the live ones, which is slower.
            current = fromIndex(cursor.window());
        }
    }

    /** Starts a new segment, and makes all earlier ones due. Returns the new segment's number. */
    long scrub() throws IOException {
        active.roll();
        scrubBefore = segments.getLast().number();
        return scrubBefore;
    }
}
