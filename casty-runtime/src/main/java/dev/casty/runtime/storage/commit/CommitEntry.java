package dev.casty.runtime.storage.commit;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One actor's part of a {@link Commit}.
 *
 * @param claim the fencing token of the key's range, or null if the key belongs to none
 * @param sequence the number of the key's last entry plus one
 * @param isOutdated whether the entry must be refused even if its number fits, which a journal asks just before it writes.
 *     An entry of unknown outcome or another process may have filled the gap that a failed entry has left, or another process may be about
 *     to write the same number
 */
public record CommitEntry(
        @Nullable Claim claim,
        String key,
        long sequence,
        Entry.Kind kind,
        EntryContent content,
        BooleanSupplier isOutdated) {
    public static final BooleanSupplier NEVER_OUTDATED = () -> false;

    public CommitEntry(@Nullable Claim claim, String key, long sequence, Entry.Kind kind, EntryContent content) {
        this(claim, key, sequence, kind, content, NEVER_OUTDATED);
    }

    public CommitEntry withContent(EntryContent other) {
        return other == content ? this : new CommitEntry(claim, key, sequence, kind, other, isOutdated);
    }
}
