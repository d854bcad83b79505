package dev.casty.cluster.node;

import dev.casty.cluster.sharedjournal.SharedJournalView;
import dev.casty.journal.Journal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.SharedJournal;
import org.jspecify.annotations.Nullable;

/**
 * Opens the configured journal for a node under construction, and can close it again if the construction fails, so that
 * the next attempt doesn't find it locked. A shared journal is opened as a {@link SharedJournalView}.
 */
final class JournalOpener implements Journal {
    private final Journal journal;
    private @Nullable OpenJournal opened;

    JournalOpener(Journal journal) {
        this.journal = journal;
    }

    @Override
    public OpenJournal open() {
        var result = journal instanceof SharedJournal shared ? SharedJournalView.open(shared) : journal.open();
        opened = result;
        return result;
    }

    /** Closes the journal if it was opened, and adds any exception to the failure as suppressed. */
    void closeAfter(Throwable failure) {
        if (opened != null) {
            try {
                opened.close();
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
