package dev.casty.runtime.storage.file.segment;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the keys and record positions of a sealed segment, for compaction. It reads incrementally, so that
 * appends never wait for a whole segment to be read.
 */
public final class SegmentIterator implements Iterator<Map.Entry<String, RecordPosition>> {
    private final Segment segment;
    private final SegmentReadBuffer window;
    private int offset = Segment.HEADER_BYTES;
    private Map.@Nullable Entry<String, RecordPosition> next;

    public SegmentIterator(SegmentReadBuffer window) {
        this.window = window;
        segment = window.segment();
    }

    /**
     * @throws DamagedRecordException if the next record is invalid
     */
    @Override
    public boolean hasNext() {
        while (next == null && offset + RecordFormat.CONTROL_BYTES <= segment.size()) {
            int start = offset;
            var body = body();
            offset += RecordFormat.HEADER_BYTES + body.remaining();
            if (RecordFormat.isEntry(body)) {
                next = Map.entry(RecordFormat.key(body), RecordPosition.of(segment.number(), start, body));
            } else if (body.get(body.position()) == RecordFormat.SEAL) {
                offset = segment.size();
            }
        }
        return next != null;
    }

    @Override
    public Map.Entry<String, RecordPosition> next() {
        var found = hasNext() ? next : null;
        if (found == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return found;
    }

    private ByteBuffer body() {
        int length = record(RecordFormat.HEADER_BYTES).getInt(0);
        if (length <= 0 || length > segment.size() - offset - RecordFormat.HEADER_BYTES) {
            throw damaged();
        }
        var record = record(RecordFormat.HEADER_BYTES + length);
        if (RecordFormat.crc(segment.number(), offset, record) != record.getInt(Integer.BYTES)) {
            throw damaged();
        }
        return record.slice(RecordFormat.HEADER_BYTES, length);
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
