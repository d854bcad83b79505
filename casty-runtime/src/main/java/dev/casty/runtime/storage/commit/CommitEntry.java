package dev.casty.runtime.storage.commit;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import org.jspecify.annotations.Nullable;

/**
 * One actor's part of a {@link Commit}.
 *
 * @param claim the fencing token of the key's range, or null if the key belongs to none
 * @param sequence the number of the key's last entry plus one
 */
public record CommitEntry(@Nullable Claim claim, String key, long sequence, Entry.Kind kind, EntryContent content) {
    public CommitEntry withContent(EntryContent other) {
        return other == content ? this : new CommitEntry(claim, key, sequence, kind, other);
    }
}
