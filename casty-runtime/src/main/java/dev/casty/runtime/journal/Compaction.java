package dev.casty.runtime.journal;

import dev.casty.journal.JournalFullException;
import java.io.IOException;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes space: what is needed of the oldest segment is copied to the end, a step at a time, and the segment is deleted
 * (Rosenblum and Ousterhout's log-structured file system, 1992). For one thread at a time.
 *
 * <p>It needs room to make room. So the writer leaves it {@link #needs} bytes, in the last segment or in a spare one, and a
 * full disk can't keep it from going on.
 */
final class Compaction {
    /**
     * What is unused of a segment that has no room for another entry: its frame, and the record that the one before it is dropped. Where each has room for almost two
     * there is nothing to gain, however many there are.
     */
    private static final int UNUSED_BYTES = ActiveSegment.FRAME_BYTES + Records.DROP_BYTES;

    private final ActiveSegment active;
    private final SpareSegment spare;
    private final KeyIndex index;
    private final Deque<Segment> segments;
    private final int segmentBytes;
    /** What superseded entries count for, which are only looked at: one part in so many of what it takes to copy them. */
    private static final int LOOKED_AT = 8;

    /** Where there are fewer keys than one for so many bytes of a segment, they are asked what they need of it: that takes less time than to read it. */
    private static final int BYTES_A_KEY = 1024;

    /** Null if the oldest segment is not being emptied. */
    private @Nullable Rest left;

    /** What is yet to be looked at in the oldest segment, in the order in which it lies there. */
    private record Rest(SegmentWindow window, Iterator<Map.Entry<String, Position>> entries) {}

    Compaction(ActiveSegment active, SpareSegment spare, KeyIndex index, Deque<Segment> segments) {
        this.active = active;
        this.spare = spare;
        this.index = index;
        this.segments = segments;
        segmentBytes = spare.size();
    }

    /** The room that it takes to empty the oldest segment. */
    int needs() {
        return segments.size() < 2
                ? 0
                : (int) index.liveBytes(segments.getFirst().number()) + Records.DROP_BYTES;
    }

    /** Whether there is enough to gain. */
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
                // While the disk is full, segments are emptied although not half of all is superseded: each that was
                // there then, once.
                || segments.getFirst().number() + 1 < spare.fullSince()
                        && superseded > index.liveBytes() / 4 + segmentBytes;
    }

    /** Copies about so many bytes; when nothing is left to copy, deletes the segment. Says whether it did that. */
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
            // Often nothing is needed of it, or nothing more: then there is no use in reading the rest.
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
            // Nobody may need what is damaged. So each key is asked what it needs, which takes longer.
            left = needed(rest.window());
        }
    }
}
