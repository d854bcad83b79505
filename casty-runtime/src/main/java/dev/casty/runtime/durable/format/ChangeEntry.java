package dev.casty.runtime.durable.format;

import dev.casty.journal.QueryableState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An encoded journal entry with the state changes of one or more handlers.
 *
 * @param own the changes of the last handler
 * @param merged the same changes, merged with those of a pending entry if the two were coalesced
 * @param payload the encoded form of {@code merged}
 * @param queryable supplies the resulting state for SQL queries, and is valid until the next handler starts; null if
 *     the actor's class is not queryable
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ChangeEntry(
        StateDelta own,
        StateDelta merged,
        byte[] payload,
        @Nullable Supplier<QueryableState> queryable) {
    /** Coalescing re-encodes the pending changes, which only pays off up to this size. */
    static final int MAX_COALESCED_BYTES = 512;

    /** Whether later changes may be coalesced with this entry. */
    public boolean isSmall() {
        return payload.length <= MAX_COALESCED_BYTES;
    }

    /** Whether this entry includes the changes of a pending entry. */
    public boolean isCoalesced() {
        return own != merged;
    }
}
