package dev.casty.runtime.storage.file.segment;

import dev.casty.journal.Entry;
import java.nio.ByteBuffer;

/**
 * The location and identity of a record that holds a journal entry, or one piece of a large entry.
 *
 * @param piece the index of the piece; 0 for an entry that has one record
 * @param isLast whether this record completes the entry
 */
public record RecordPosition(
        long segment, int offset, int length, Entry.Kind kind, long sequence, int piece, boolean isLast) {
    /** Returns the position of the record with this body. */
    public static RecordPosition of(long segment, int offset, ByteBuffer body) {
        return new RecordPosition(
                segment,
                offset,
                RecordFormat.HEADER_BYTES + body.remaining(),
                RecordFormat.kind(body),
                RecordFormat.sequence(body),
                RecordFormat.piece(body),
                RecordFormat.isLast(body));
    }

    public boolean isSingleRecord() {
        return piece == 0 && isLast;
    }

    /** Returns whether this record sorts before the given piece of the given entry. */
    public boolean isBefore(long otherSequence, int otherPiece) {
        return sequence < otherSequence || (sequence == otherSequence && piece < otherPiece);
    }

    /** Returns whether a key that has only this entry is deleted or incomplete. */
    public boolean isDeletedOrIncompleteAlone() {
        return kind == Entry.Kind.DELETION || (kind == Entry.Kind.CHANGE && sequence != 1);
    }

    /** Returns whether this record completes a snapshot or deletion, which supersedes all earlier entries. */
    public boolean supersedesEarlier() {
        return isLast && kind != Entry.Kind.CHANGE;
    }
}
