package dev.casty.journal;

import java.util.List;
import java.util.Objects;

/**
 * One page of a {@linkplain OpenJournal#listKeys key listing}.
 *
 * @param keys the keys, in no particular order; may be empty even if more pages follow
 * @param next the cursor for the next page, or an empty string if this page is the last
 * @since 0.1.0
 */
public record KeyPage(List<String> keys, String next) {

    /** Copies the keys. */
    public KeyPage {
        keys = List.copyOf(keys);
        Objects.requireNonNull(next, "next");
    }

    /**
     * Returns the page of a listing in key order, whose cursor is the last key.
     *
     * @param keys the first keys after the previous cursor, in ascending order
     * @param limit the number of keys that was requested; fewer keys mean that no more follow
     */
    public static KeyPage ofSorted(List<String> keys, int limit) {
        return new KeyPage(keys, keys.size() < limit ? "" : keys.getLast());
    }

    /** Returns whether no page follows this one. */
    public boolean isLast() {
        return next.isEmpty();
    }
}
