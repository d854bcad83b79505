package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import org.jspecify.annotations.Nullable;

/** Queries the journal about this node's ownership of one actor's state. */
public record Ownership(OpenJournal journal, String key) {
    /** Returns why this node no longer owns the state, or null if it still does. */
    public @Nullable JournalException lost() {
        return journal.lost(key);
    }

    /** Returns the journal generation in which the state was read; negative if the journal has none. */
    public long generation() {
        return journal.generation(key);
    }

    /** Returns the fencing token, or 0 if ownership of this state is not coordinated. */
    public long fencingToken() {
        try {
            return journal.fencingToken(key);
        } catch (JournalException e) {
            throw new IllegalStateException(key + " is now owned by another node: " + e.getMessage(), e);
        }
    }

    /** Whether the state has a single owner at a time, which any node can find. False once this node has lost it. */
    public boolean isCoordinated() {
        try {
            return journal.fencingToken(key) > 0;
        } catch (JournalException lost) {
            return false;
        }
    }
}
