package dev.casty.postgres.journal.query;

import dev.casty.postgres.journal.batch.RunSql;

/**
 * A row in the table of entries, or a tail.
 *
 * @param sequence the number of the row's last entry, unless the row {@linkplain #mayHaveBeenMerged has been merged}
 * @param payload the first piece, if there are several
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StateRow(long sequence, int pieces, boolean snapshot, int entries, byte[] payload) {
    /**
     * Returns whether table versions 1 and 2 may have written later entries into this row, which then keeps its old
     * sequence number. Such rows remain after an upgrade.
     */
    boolean mayHaveBeenMerged() {
        return payload.length <= RunSql.MAX_APPENDED_BYTES + 2 * Integer.BYTES;
    }
}
