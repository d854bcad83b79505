package dev.casty.runtime.storage.journal;

import dev.casty.journal.Entry;
import java.util.List;

/**
 * An actor's state, converted for the journal that it is being copied into.
 *
 * @param key the key in the target journal
 * @param range the key's range in the target journal, or {@value #NO_RANGE} if it belongs to none
 * @param entries the entries of the state, oldest first
 */
public record ConvertedState(String key, int range, List<Entry> entries) {
    /** The range in a journal that has no ranges. */
    public static final int NO_RANGE = -1;

    public ConvertedState {
        entries = List.copyOf(entries);
    }
}
