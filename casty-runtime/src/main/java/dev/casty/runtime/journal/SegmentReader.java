package dev.casty.runtime.journal;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the keys and record positions of a sealed segment, for compaction. It reads incrementally, so that
 * appends never wait for a whole segment to be read.
 */
final class SegmentReader implements Iterator<Map.Entry<String, Position>> {
    private final Segment segment;
    private final SegmentWindow window;
    private int offset = Segment.HEADER_BYTES;
    private Map.@Nullable Entry<String, Position> next;

    SegmentReader(SegmentWindow window) {
        this.window = window;
        segment = window.segment();
    }

    /**
     * @throws DamagedRecordException if the next record is invalid
     */
    @Override
    public boolean hasNext() {
        while (next == null && offset + Records.MARK_BYTES <= segment.size()) {
            int start = offset;
            var body = body();
            offset += Records.HEADER_BYTES + body.remaining();
            if (Records.isEntry(body)) {
                next = Map.entry(Records.key(body), Position.of(segment.number(), start, body));
            } else if (body.get(body.position()) == Records.SEAL) {
                offset = segment.size();
            }
        }
        return next != null;
    }

    @Override
    public Map.Entry<String, Position> next() {
        var found = hasNext() ? next : null;
        if (found == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return found;
    }

    private ByteBuffer body() {
        int length = record(Records.HEADER_BYTES).getInt(0);
        if (length <= 0 || length > segment.size() - offset - Records.HEADER_BYTES) {
            throw damaged();
        }
        var record = record(Records.HEADER_BYTES + length);
        if (Records.crc(segment.number(), offset, record) != record.getInt(Integer.BYTES)) {
            throw damaged();
        }
        return record.slice(Records.HEADER_BYTES, length);
    }

    /** Returns {@code length} bytes from the start of the next record. */
    private ByteBuffer record(int length) {
        var bytes = window.bytes(offset, length);
        if (bytes.remaining() < length) {
            throw damaged();
        }
        return bytes;
    }

    private DamagedRecordException damaged() {
        return new DamagedRecordException(segment.describe() + " is damaged at offset " + offset);
    }
}
