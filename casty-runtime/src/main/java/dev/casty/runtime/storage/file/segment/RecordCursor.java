package dev.casty.runtime.storage.file.segment;

import java.nio.ByteBuffer;

/** Moves through the valid records of a segment that has been read into memory, following their CRC chain. */
public final class RecordCursor {
    private final long number;
    private final ByteBuffer bytes;
    private int start;
    private int end = Segment.HEADER_BYTES;
    private int lastCrc;
    private ByteBuffer body = ByteBuffer.allocate(0);

    public RecordCursor(long number, ByteBuffer bytes) {
        this.number = number;
        this.bytes = bytes;
        lastCrc = Segment.firstCrc(number);
    }

    /** Advances if a valid record follows immediately and continues the chain. */
    public boolean next() {
        return RecordFormat.fitsAt(end, bytes) && bytes.getInt(end + 8) == lastCrc && tryMoveTo(end);
    }

    /** Searches byte by byte for the next valid record, ignoring the chain. Recovery must never use this. */
    public boolean resync() {
        for (int at = end; at + RecordFormat.CONTROL_BYTES <= bytes.limit(); at++) {
            if (tryMoveTo(at)) {
                return true;
            }
        }
        return false;
    }

    private boolean tryMoveTo(int at) {
        var valid = RecordFormat.validAt(at, number, bytes);
        if (valid == null) {
            return false;
        }
        lastCrc = bytes.getInt(at + 4);
        start = at;
        end = at + RecordFormat.HEADER_BYTES + valid.remaining();
        body = valid;
        return true;
    }

    public int start() {
        return start;
    }

    /** Returns the offset after the current record, or after the segment header if there is none yet. */
    public int end() {
        return end;
    }

    public int lastCrc() {
        return lastCrc;
    }

    /** Returns the offset of the current record's batch, or {@link #end} if there is no record yet. */
    public int batchOffset() {
        return end == Segment.HEADER_BYTES ? end : bytes.getInt(start + 12);
    }

    public byte kind() {
        return body.get(body.position());
    }

    public boolean isDrop() {
        return kind() == RecordFormat.DROP && body.remaining() == 1 + Long.BYTES;
    }

    public ByteBuffer body() {
        return body;
    }
}
