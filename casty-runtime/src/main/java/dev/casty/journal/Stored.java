package dev.casty.journal;

import java.util.List;

/**
 * The entries from which the state of one key is recovered.
 *
 * @param sequence the sequence number of the last entry; 0 if there is none, or if the key was deleted long ago
 * @param entries the latest snapshot, if there is one, followed by the later changes in order; empty after a deletion
 * @since 0.1.0
 */
public record Stored(long sequence, List<Entry> entries) {
    public Stored {
        entries = List.copyOf(entries);
    }
}
