package dev.casty.runtime.storage.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fills an empty journal with states, without waiting for each write. Not thread-safe. */
public final class StateSink {
    private final OpenJournal journal;
    private volatile @Nullable JournalException failure;
    private final Receipt receipt = CallbackReceipt.ifFailed(cause -> failure = failure == null ? cause : failure);

    public StateSink(OpenJournal journal) {
        this.journal = journal;
    }

    /**
     * Writes the state of a key that has none yet. Blocks while the journal's queue is full.
     *
     * @throws JournalException if an earlier write has failed
     */
    public void put(String key, List<Entry> entries) {
        throwIfFailed();
        long sequence = 0;
        for (var each : entries) {
            journal.append(key, ++sequence, each.kind(), each.payload(), receipt);
        }
    }

    /** Blocks until all states are durable, or throws the {@link JournalException} of the first that isn't. */
    public void flush() {
        journal.read(""); // a read waits for all earlier writes
        throwIfFailed();
    }

    private void throwIfFailed() {
        var cause = failure;
        if (cause != null) {
            throw cause;
        }
    }
}
