package dev.casty.runtime.durable.layout;

import dev.casty.journal.OpenJournal;
import org.jspecify.annotations.Nullable;

/**
 * A journal whose keys may differ from the actors' paths. Paths are also part of states, of the hashes that detect a
 * reused request id, and of the ids of channels. They are spelled like the keys there, so that both modes agree.
 */
public interface StoredPaths {
    /** Returns the key under which a new state of the durable actor with this path is stored. */
    String storedPath(String path);

    /** Returns {@link #storedPath} for any journal. */
    static String of(@Nullable OpenJournal journal, String path) {
        return journal instanceof StoredPaths paths ? paths.storedPath(path) : path;
    }
}
