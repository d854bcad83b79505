package dev.casty.runtime.journal;

import dev.casty.journal.Entry;
import java.nio.ByteBuffer;

/**
 * The location and identity of a record that holds a journal entry, or one piece of a large entry.
 *
 * @param piece the index of the piece; 0 for an entry that has one record
 * @param isLast whether this record completes the entry
 */
record Position(long segment, int offset, int length, Entry.Kind kind, long sequence, int piece, boolean isLast) {
    /** Returns the position of the record with this body. */
    static Position of(long segment, int offset, ByteBuffer body) {
        return new Position(
                segment,
                offset,
                Records.HEADER_BYTES + body.remaining(),
                Records.kind(body),
                Records.sequence(body),
                Records.piece(body),
                Records.isLast(body));
    }

    boolean isWholeEntry() {
        return piece == 0 && isLast;
    }

    /** Returns whether this record sorts before the given piece of the given entry. */
    boolean isBefore(long number, int ofPiece) {
        return sequence < number || sequence == number && piece < ofPiece;
    }

    /** Returns whether a key that has only this entry is deleted or incomplete. */
    boolean isOddAlone() {
        return kind == Entry.Kind.DELETION || kind == Entry.Kind.CHANGE && sequence != 1;
    }

    /** Returns whether this record completes a snapshot or deletion, which supersedes all earlier entries. */
    boolean isWhole() {
        return isLast && kind != Entry.Kind.CHANGE;
    }
}
