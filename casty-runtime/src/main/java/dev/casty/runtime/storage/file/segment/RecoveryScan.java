package dev.casty.runtime.storage.file.segment;

import dev.casty.journal.JournalException;
import java.nio.ByteBuffer;

/**
 * Reads the entries of a segment during recovery, and distinguishes a torn tail from damage.
 *
 * <p>A batch is written only after the previous one is durable, so a valid record proves that everything before its
 * batch was once durable. If anything there is invalid now, the disk has lost data and the journal must not be
 * truncated. Invalid bytes at the end of the last segment, with no such proof after them, are a write that a crash
 * interrupted and that was never acknowledged. There are two more proofs of durability: the close record, and the sync
 * mark, which is not synced itself and so survives a process crash but not always a power failure.
 */
public final class RecoveryScan {
    private final String name;
    private final long number;
    private final ByteBuffer bytes;
    private final RecordCursor cursor;
    private boolean sealed;
    private long dropped;

    public RecoveryScan(String name, long number, ByteBuffer bytes) {
        this.name = name;
        this.number = number;
        this.bytes = bytes;
        cursor = new RecordCursor(number, bytes);
        Segment.checkHeader(name, number, bytes);
    }

    /** Advances to the next entry record, applying control records on the way. Returns false at the chain's end. */
    public boolean nextEntry() {
        while (!sealed && cursor.next()) {
            byte kind = cursor.kind();
            if (kind == RecordFormat.SEAL) {
                sealed = true;
            } else if (cursor.isDrop()) {
                drop(RecordFormat.dropped(cursor.body()));
            } else if (RecordFormat.isEntry(cursor.body())) {
                return true;
            } else if (kind != RecordFormat.CLOSE) {
                throw damaged(
                        cursor.start(), "the record has the unknown kind " + kind + ", perhaps from a newer version");
            }
        }
        return false;
    }

    /** Accepts a drop record only for an earlier segment, or recovery would delete the data that it is reading. */
    private void drop(long segment) {
        if (segment < 1 || segment >= number) {
            throw damaged(
                    cursor.start(), "the record drops segment " + segment + ", which only a later segment may do");
        }
        dropped = Math.max(dropped, segment);
    }

    /** Returns the highest segment number that this segment drops, or 0 if it drops none. */
    public long dropped() {
        return dropped;
    }

    /** Returns the cursor, which is at the last valid record read so far. */
    public RecordCursor cursor() {
        return cursor;
    }

    public boolean isSealed() {
        return sealed;
    }

    /**
     * Returns whether the last valid record is followed by a torn tail, rather than by zeros.
     *
     * @param syncedOffset the offset up to which the sync mark says this segment is durable, or 0
     * @throws JournalException if the bytes that follow are damaged
     */
    public boolean isTorn(int syncedOffset) {
        int offset = cursor.end();
        if (syncedOffset > offset) {
            throw damaged(offset, "the segment had been synced up to offset " + syncedOffset);
        }
        if (isTailZero()) {
            return false;
        }
        for (int at = offset + 1; at + RecordFormat.CONTROL_BYTES <= bytes.limit(); at++) {
            // Do the cheap check first: garbage may look like the start of a long record at every other byte.
            int batch = bytes.getInt(at + 12);
            if (batch > offset && batch <= at && RecordFormat.validAt(at, number, bytes) != null) {
                throw damaged(
                        offset, "the valid record at offset " + at + " was written after this one had been synced");
            }
        }
        return true;
    }

    private boolean isTailZero() {
        int at = cursor.end();
        for (; at + Long.BYTES <= bytes.limit(); at += Long.BYTES) {
            if (bytes.getLong(at) != 0) {
                return false;
            }
        }
        for (; at < bytes.limit(); at++) {
            if (bytes.get(at) != 0) {
                return false;
            }
        }
        return true;
    }

    public JournalException damaged(int at, String proof) {
        return new JournalException(name + " is damaged at offset " + at + ": " + proof
                + ". Nothing was changed. Restore the file from a backup. Without one, the rest of the journal is"
                + " lost, and Casty does not discard it automatically");
    }
}
