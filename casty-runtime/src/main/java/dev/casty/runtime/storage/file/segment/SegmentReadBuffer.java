package dev.casty.runtime.storage.file.segment;

import dev.casty.journal.JournalException;
import java.nio.ByteBuffer;

/**
 * A read-ahead buffer for scanning a sealed segment sequentially, which avoids one read per small record. A returned
 * buffer is valid only until the next call.
 */
public final class SegmentReadBuffer {
    private static final int BYTES = 256 << 10;

    private final Segment segment;
    private ByteBuffer part = ByteBuffer.allocate(0);
    private int start;

    public SegmentReadBuffer(Segment segment) {
        this.segment = segment;
    }

    public Segment segment() {
        return segment;
    }

    /** Returns {@code length} bytes at this offset, or fewer if the file ends first. */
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

    /** Like {@link Segment#readBody(int, int)}, but buffered. */
    public ByteBuffer body(RecordPosition position) {
        try {
            return segment.body(bytes(position.offset(), position.length()), position.offset(), position.length());
        } catch (JournalException _) {
            // The read error may be beyond this record, in bytes that aren't needed.
            return segment.readBody(position.offset(), position.length());
        }
    }
}
