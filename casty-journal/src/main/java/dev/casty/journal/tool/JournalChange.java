package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Appends a single entry to a journal that no actor system has open. */
record JournalChange(Journal journal) {
    /**
     * Appends an entry and waits until it is durable.
     *
     * @param next creates the entry from the key's stored state
     * @param otherwise the prefix of the error message if the journal is locked or can't be opened
     */
    void write(String key, Function<Stored, Entry> next, String otherwise) {
        try (var open = open(otherwise)) {
            var stored = open.read(key);
            append(open, key, stored.sequence() + 1, next.apply(stored));
        }
    }

    private OpenJournal open(String otherwise) {
        try {
            return journal.open();
        } catch (JournalException e) {
            throw new JournalException(otherwise + ": " + e.getMessage(), e);
        }
    }

    private static void append(OpenJournal journal, String key, long sequence, Entry entry) {
        var safe = new CompletableFuture<Void>();
        journal.append(key, sequence, entry.kind(), entry.payload(), new Receipt() {
            @Override
            public void safe() {
                safe.complete(null);
            }

            @Override
            public void failed(JournalException cause) {
                safe.completeExceptionally(cause);
            }
        });
        try {
            safe.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known ? known : e;
        }
    }
}
