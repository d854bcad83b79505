package dev.casty.runtime.storage.journal;

import dev.casty.journal.OpenJournal;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An open journal whose files may keep entries that a snapshot or a deletion has superseded. A decorator forwards to its delegate. */
public interface Scrubbing {
    /** Whether {@link #scrub} can have anything to do. */
    default boolean keepsSuperseded() {
        return true;
    }

    /** Removes all entries that are superseded now. The future completes on any thread. */
    CompletableFuture<?> scrub();

    static boolean isNeededBy(@Nullable OpenJournal journal) {
        return journal instanceof Scrubbing scrubbing && scrubbing.keepsSuperseded();
    }

    static CompletableFuture<?> scrub(@Nullable OpenJournal journal) {
        return journal instanceof Scrubbing scrubbing ? scrubbing.scrub() : CompletableFuture.completedFuture(true);
    }
}
