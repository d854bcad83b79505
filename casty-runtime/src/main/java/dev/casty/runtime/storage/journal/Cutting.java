package dev.casty.runtime.storage.journal;

import dev.casty.journal.OpenJournal;

/** An open journal that can be backed up while it is in use. A decorator forwards to its delegate. */
public interface Cutting {
    /** Whether {@link #cut} is supported. */
    default boolean canCut() {
        return true;
    }

    /** Pauses the journal after its current batch. It resumes by itself after {@code maxPauseNanos}. */
    JournalCut cut(long maxPauseNanos);

    static boolean isSupportedBy(OpenJournal journal) {
        return journal instanceof Cutting cutting && cutting.canCut();
    }
}
