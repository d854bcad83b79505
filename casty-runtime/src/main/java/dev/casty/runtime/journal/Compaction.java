package dev.casty.runtime.journal;

import dev.casty.journal.JournalFullException;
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
 * <p>Compaction itself needs space. The writer therefore keeps {@link #needs} bytes free in the last segment or the
 * spare, so that compaction can make progress on a full disk.
 */
final class Compaction {
    /**
     * The bytes of a segment that compaction can never reclaim: its overhead, and the record that drops its
     * predecessor. Without this allowance, segments that hold little else would be compacted forever.
     */
    private static final int UNUSED_BYTES = ActiveSegment.FRAME_BYTES + Records.DROP_BYTES;

    private final ActiveSegment active;
    private final SpareSegment spare;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final int segmentBytes;
    /** Skipping a superseded record is assumed to be this many times cheaper than copying it. */
    private static final int LOOKED_AT = 8;

    /** With fewer than one key per this many segment bytes, scanning the index is faster than reading the segment. */
    private static final int BYTES_A_KEY = 1024;

    /** Null unless the oldest segment is being compacted. */
    private @Nullable Rest left;

    /** The records of the oldest segment that remain to be examined, in file order. */
    private record Rest(SegmentWindow window, Iterator<Map.Entry<String, Position>> entries) {}

    Compaction(ActiveSegment active, SpareSegment spare, KeyIndex index, Deque<Segment> segments) {
        this.active = active;
        this.spare = spare;
        this.index = index;
        this.segments = segments;
        segmentBytes = spare.size();
    }

    /** Returns the free space needed to compact the oldest segment. */
    int needs() {
        return segments.size() < 2
                ? 0
                : (int) index.liveBytes(segments.getFirst().number()) + Records.DROP_BYTES;
    }

    /** Returns whether compaction is under way or would reclaim enough space. */
    boolean isWorthIt() {
        if (segments.size() < 2) {
            return false;
        }
        long superseded = -index.liveBytes();
        for (var segment : segments) {
            superseded += segment.size();
        }
        return left != null
                || superseded > index.liveBytes() + Math.max(segmentBytes, (long) segments.size() * UNUSED_BYTES)
                // Once the disk has been full, a lower threshold applies to the segments that existed at that time.
                || segments.getFirst().number() + 1 < spare.fullSince()
                        && superseded > index.liveBytes() / 4 + segmentBytes;
    }

    /** Copies about {@code bytes} bytes, and deletes the segment once nothing in it is live. Returns whether it did. */
    boolean run(int bytes) throws IOException {
        var oldest = segments.getFirst();
        var rest = left == null ? begin(new SegmentWindow(oldest)) : left;
        left = rest;
        try {
            copy(oldest, rest, bytes);
            active.writeBatch();
            if (isNeeded(oldest)) {
                return false;
            }
            active.writeDrop(oldest.number());
        } catch (JournalFullException e) {
            left = null;
            throw e;
        }
        left = null;
        segments.removeFirst();
        index.forget(oldest.number());
        oldest.delete();
        return true;
    }

    private Rest begin(SegmentWindow window) {
        return index.size() < window.segment().size() / BYTES_A_KEY
                ? needed(window)
                : new Rest(window, new SegmentReader(window));
    }

    private Rest needed(SegmentWindow window) {
        var entries = index.liveIn(window.segment().number())
                .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(Position::offset)))
                .toList();
        return new Rest(window, entries.iterator());
    }

    private boolean isNeeded(Segment segment) {
        return index.liveBytes(segment.number()) > 0;
    }

    private void copy(Segment oldest, Rest rest, int most) throws IOException {
        var entries = rest.entries();
        try {
            // Stop as soon as no live record is left, which is often right away.
            for (int bytes = 0; bytes < most && isNeeded(oldest) && entries.hasNext(); ) {
                var next = entries.next();
                var position = next.getValue();
                var of = index.needing(next.getKey(), position);
                if (of == null) {
                    bytes += position.length() / LOOKED_AT;
                } else {
                    active.copy(of, rest.window().body(position));
                    bytes += position.length();
                }
            }
        } catch (DamagedRecordException e) {
            // The damaged record may be superseded. Fall back to scanning the index for the live ones, which is slower.
            left = needed(rest.window());
        }
    }
}
