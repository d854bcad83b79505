package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import org.jspecify.annotations.Nullable;

/**
 * A state that was read from the tables, and the result of checking that its rows are complete.
 *
 * @param remains the entries that the tables have, even if some are missing
 * @param damage why the state is certainly incomplete, or null
 * @param gap the number of sequence numbers without an entry, which were either skipped or lost
 */
public record CheckedState(
        String key, Stored remains, @Nullable String damage, long gap) {
    static CheckedState damaged(String key, Stored remains, String damage) {
        return new CheckedState(key, remains, damage, 0);
    }

    /** Returns this state as damaged if its gap is larger than skipped numbers can explain. */
    CheckedState withAtMostSkipped(long skipped) {
        return gap <= skipped
                ? this
                : damaged(key, remains, "up to " + gap + " of its entries are missing from the table of entries");
    }

    boolean isWhole() {
        return damage == null && gap == 0;
    }

    /** Explains why entries may be missing, or returns null if there is no gap. */
    public @Nullable String doubt() {
        return gap == 0
                ? null
                : "it has no entries for " + gap + " of its sequence numbers. Either rows were lost, or a write of"
                        + " this actor was committed after a timeout, which skips one number and loses nothing";
    }

    /**
     * Returns the state.
     *
     * @throws JournalException if it is damaged
     */
    public Stored stored() {
        if (damage != null) {
            throw new JournalException("the state of " + key + " is damaged: " + damage
                    + ". Restore its rows from a backup. `casty-journal explain` describes the alternatives");
        }
        return remains;
    }
}
