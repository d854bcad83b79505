package dev.casty.runtime.storage.commit;

import java.util.concurrent.CompletableFuture;

/** A node's view of a shared journal, which can prepare its entries for any node to commit. */
public interface StagingJournal {
    /**
     * Returns a commit of one entry as the shared journal has to get it, with this node's claim. Its receipt leads to the
     * original one. If it fails with a {@link dev.casty.journal.JournalUnavailableException}, the journal fences the entry off
     * before it reads the key again. The future fails with a {@link dev.casty.journal.JournalException} if this node no
     * longer owns the key, and then leaves the original receipt alone.
     */
    CompletableFuture<Commit> stage(Commit commit);
}
