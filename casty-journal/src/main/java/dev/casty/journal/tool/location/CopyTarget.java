package dev.casty.journal.tool.location;

import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.Closeable;
import java.io.IOException;

/** The destination of a copy. It keeps all states if it is committed, and none if it is closed without a commit. */
public interface CopyTarget extends Closeable {
    /**
     * Writes a state.
     *
     * @throws dev.casty.journal.JournalException if the key already has one
     */
    void put(ConvertedState state);

    /** Reads back what was written. Call it after the last {@link #put}. */
    StoredStates readBack();

    void commit() throws IOException;
}
