package dev.casty.runtime.journal;

import dev.casty.journal.JournalException;
import java.nio.ByteBuffer;

/**
 * The part of a sealed segment that was read last, for one who goes through the segment from its beginning to its end: most records are small, and lie
 * in it. What it returns is valid until the next call.
 */
final class SegmentWindow {
    private static final int BYTES = 256 << 10;

    private final Segment segment;
    private ByteBuffer part = ByteBuffer.allocate(0);
    private int start;

    SegmentWindow(Segment segment) {
        this.segment = segment;
    }

    Segment segment() {
        return segment;
    }

    /** So many bytes from this offset; fewer if the file ends before. */
    ByteBuffer bytes(int offset, int length) {
        if (offset < start || offset + length > start + part.limit()) {
            moveTo(offset, Math.min(Math.max(BYTES, length), segment.size() - offset));
        }
        return part.slice(offset - start, Math.min(length, start + part.limit() - offset));
    }

    private void moveTo(int offset, int bytes) {
        part = part.capacity() < bytes
                ? ByteBuffer.allocate(bytes)
                : part.clear().limit(bytes);
        start = offset;
        try {
            segment.read(part, offset);
        } finally {
            part.flip();
        }
    }

    /** As {@link Segment#readBody}. */
    ByteBuffer body(Position position) {
        try {
            return segment.body(bytes(position.offset(), position.length()), position.offset(), position.length());
        } catch (JournalException e) {
            // What can't be read may lie behind the record, where nobody needs it.
            return segment.readBody(position.offset(), position.length());
        }
    }
}
